package org.eeoutbox.relay.delivery.call;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.delivery.isolation.ConsumerTurn;
import org.eeoutbox.relay.engine.FailureText;
import org.jspecify.annotations.Nullable;

/** Times one call, and reports it to the observers. A prepared call counts from the end of its wait. Confined to the call's thread. */
final class ObservedCall {

    private final Call call;
    private final ConsumerObservers observers;
    private final LongSupplier clock;
    private CallObserver.@Nullable Ending ending;
    private long startedAt;

    ObservedCall(Call call, ConsumerObservers observers, LongSupplier nanoClock) {
        this.call = call;
        this.observers = observers;
        this.clock = nanoClock;
    }

    void start() {
        ending = observers.started(call);
        startedAt = clock.getAsLong();
    }

    /** Only for a call that has started. */
    void end(Optional<Throwable> thrown, ConsumerTurn turn) {
        long nanos = clock.getAsLong() - startedAt;
        turn.called(nanos, call.outcome().isIgnored());
        thrown.ifPresent(failure -> ConsumerObservers.quietly(() -> explain(failure, nanos)));
        requireNonNull(ending).ended(thrown.orElse(null));
    }

    private void explain(Throwable failure, long nanos) {
        if (FailureText.hintOf(failure).isEmpty()) {
            SlowFailure.describe(call, failure, Duration.ofNanos(nanos), observers.consumer())
                    .ifPresent(hint -> failure.addSuppressed(new FailureText.Hint(hint)));
        }
    }
}
