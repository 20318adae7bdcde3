package org.eeoutbox.relay.delivery.call;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.NextAction;

/** Notifies a live list of observers of one consumer's calls and results. What an observer throws is dropped. Thread-safe. */
record ConsumerObservers(TypedConsumer consumer, List<CallObserver> observers) {

    /** Reports the start of a call, and returns the callback for its end. */
    CallObserver.Ending started(Call call) {
        Deque<CallObserver.Ending> endings = new ArrayDeque<>(2);
        observers.forEach(observer -> quietly(() -> endings.push(observer.started(call))));
        return failure -> endings.forEach(ending -> quietly(() -> ending.ended(failure)));
    }

    /** Reports a success or a failure, and returns the action. A call that the circuit breaker has prevented is neither. */
    NextAction report(NextAction action, ConsumerProgress progress, Envelope event) {
        CallVerdict.Failure failure = action.failure().orElse(null);
        if (action.is(NextAction.Type.ACK)) {
            processed(event);
        } else if (failure != null && (progress.wasCalled() || failure.kind() != CallVerdict.Kind.CIRCUIT_OPEN)) {
            observers.forEach(observer -> quietly(() -> observer.failed(consumer, event, failure.cause())));
        }
        return action;
    }

    void processed(Envelope event) {
        observers.forEach(observer -> quietly(() -> observer.processed(consumer, event)));
    }

    static void quietly(Runnable observation) {
        try {
            observation.run();
        } catch (RuntimeException | LinkageError e) {
            // Metrics and tracing must not fail a delivery.
        }
    }
}
