package org.eeoutbox.relay.delivery;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;

/**
 * Calls a consumer past the observers, and decides whose fault a failure is. One that is not the event's is {@linkplain
 * Blame#isExcused excused}. Thread-safe.
 */
final class Calls {

    private static final int DEADLOCK_REPEATS = 5;

    private final Dispatcher dispatcher;
    private final BooleanSupplier stopping;
    private final boolean repeats;
    private final boolean besideBatches;
    private final List<CallObserver> observers = new CopyOnWriteArrayList<>();
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    Calls(Dispatcher dispatcher, BooleanSupplier stopping) {
        this(dispatcher, stopping, true);
    }

    private Calls(Dispatcher dispatcher, BooleanSupplier stopping, boolean repeats) {
        this.dispatcher = dispatcher;
        this.stopping = stopping;
        this.repeats = repeats;
        this.besideBatches = dispatcher.channels().stream()
                .anyMatch(channel -> dispatcher.settings(channel).batchSize() > 1);
    }

    /** For a database that is never away, so that no call has to be repeated. */
    static Calls once(Dispatcher dispatcher) {
        return new Calls(dispatcher, () -> false, false);
    }

    /** What the observer throws is dropped. */
    void observe(CallObserver observer) {
        observers.add(observer);
    }

    Optional<Failure> call(String channel, String consumer, Route route, CallObserver watch) {
        CallObserver observer = observed(watch);
        Optional<Failure> failure = deliver(channel, consumer, route, observer);
        // Our database responds, but it may have just come back. A second call tells that from another one's outage.
        return failure.filter(first ->
                                repeats && !Blame.isExcused(first.cause()) && Blame.isConnectionFailure(first.cause()))
                        .isPresent()
                ? deliver(channel, consumer, route, observer)
                : failure;
    }

    /**
     * A batch locks the rows of many events in any order, so a single call can be the victim of a deadlock that is not its own.
     * Without the inbox, the call may have committed something before it failed, so it is not repeated.
     */
    private Optional<Failure> deliver(String channel, String consumer, Route route, CallObserver observer) {
        int left = repeats && besideBatches && dispatcher.isIdempotent(channel, consumer) ? DEADLOCK_REPEATS : 0;
        Optional<Failure> failure;
        do {
            failure = dispatcher.deliver(channel, consumer, route.event(), route.scope(), observer);
        } while (left-- > 0
                && failure.filter(each -> Blame.isDeadlock(each.cause())).isPresent());
        return failure.map(each -> blame(each, route));
    }

    /** Treats the timeout of a call that has not returned like any other failure. */
    Failure timedOut(String channel, Route route, Failure failure) {
        ConsumerLog.FAILED.limited(
                limiter, failure.where(), failure.cause(), failure.where(), Call.idOf(route.event()), channel);
        return blame(failure, route);
    }

    /** A consumer may have hidden the cause of its failure, so the data source of its tenant is probed. */
    private Failure blame(Failure failure, Route route) {
        boolean stopped = stopping.getAsBoolean();
        if (Blame.isExcused(failure.cause()) || (!stopped && route.store().isUsable())) {
            return failure;
        }
        return new Failure(
                failure.where(),
                new OutboxStoreException(
                        "A consumer failed while "
                                + (stopped
                                        ? "the application was stopping."
                                        : "the database was unavailable or read-only."),
                        failure.cause()));
    }

    /** The scheduler's watch comes first, since it may refuse the call, and ends last, since it may unwind the thread. */
    CallObserver observed(CallObserver watch) {
        return call -> {
            CallObserver.Ending watched = watch.started(call);
            Deque<CallObserver.Ending> endings = new ArrayDeque<>();
            observers.forEach(observer -> quietly(() -> endings.push(observer.started(call))));
            return failure -> {
                endings.forEach(ending -> quietly(() -> ending.ended(failure)));
                watched.ended(failure);
            };
        };
    }

    private static void quietly(Runnable observation) {
        try {
            observation.run();
        } catch (RuntimeException | LinkageError e) {
            // An observer has no say in the delivery.
        }
    }
}
