package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;

/**
 * Takes one event through the consumers of a channel, parks it for those that fail if the channel is set up for that, and
 * decides whose fault a failure is. The same for local and received events. Thread-safe.
 */
final class Delivery {

    private final String channel;
    private final Dispatcher dispatcher;
    private final Supplier<Parking> parking;
    private final BooleanSupplier stopping;
    private final boolean parks;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    Delivery(String channel, Dispatcher dispatcher, Supplier<Parking> parking, BooleanSupplier stopping) {
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.parking = parking;
        this.stopping = stopping;
        this.parks = dispatcher.settings(channel).parks();
    }

    /** Each use of the result serves the consumers that have not yet processed the event or had it parked. */
    Attempt toAll(Envelope event) {
        Set<String> finished = ConcurrentHashMap.newKeySet();
        return observer -> {
            List<Failure> failures = new ArrayList<>();
            for (String consumer : dispatcher.consumers(channel)) {
                if (!finished.contains(consumer)) {
                    (parks ? deliverOrPark(consumer, event, observer) : to(consumer, event, observer))
                            .ifPresentOrElse(failures::add, () -> finished.add(consumer));
                }
            }
            return result(failures.stream().findFirst());
        };
    }

    static Attempt.Result result(Optional<Failure> failure) {
        return failure.<Attempt.Result>map(Attempt.Failed::new).orElseGet(Attempt.Done::new);
    }

    /** Why a parked event has to stay for another version of its consumer, if it has to. */
    Optional<String> whyUnknown(String consumer, OutboxEvent parked) {
        return ParkedCopy.method(parked.message())
                .filter(method -> dispatcher.settings(channel).unknownTypes() != ConsumerSettings.UnknownTypes.SKIP)
                .filter(method -> methodFor(consumer, parked).isEmpty())
                .map(method -> "It was parked for " + method
                        + ", and the consumer of the deployment that found it does not take it.");
    }

    private Optional<String> methodFor(String consumer, OutboxEvent parked) {
        try {
            return dispatcher.methodFor(
                    channel, consumer, ParkedCopy.restore(parked.message()).metadata());
        } catch (RuntimeException unreadable) {
            return Optional.of(consumer); // Its delivery fails with the cause.
        }
    }

    /** A failure that is not the event's fault is {@linkplain Blame#isExcused excused}. */
    Optional<Failure> to(String consumer, Envelope event, CallObserver observer) {
        Optional<Failure> failure =
                dispatcher.deliver(channel, consumer, event, observer).map(this::blame);
        // Our database responds, but it may have just come back. A second call tells that from another one's outage.
        return failure.filter(first -> !Blame.isExcused(first.cause()) && Blame.isConnectionFailure(first.cause()))
                        .isPresent()
                ? dispatcher.deliver(channel, consumer, event, observer).map(this::blame)
                : failure;
    }

    /** A consumer may have hidden the cause of its failure, so the data source is probed. */
    private Failure blame(Failure failure) {
        boolean stopped = stopping.getAsBoolean();
        if (Blame.isExcused(failure.cause())
                || (!stopped && dispatcher.support().isDatabaseAvailable())) {
            return failure;
        }
        return new Failure(
                failure.where(),
                new OutboxStoreException(
                        "A consumer failed while "
                                + (stopped ? "the application was stopping." : "the database was unavailable."),
                        failure.cause()));
    }

    private Optional<Failure> deliverOrPark(String consumer, Envelope event, CallObserver observer) {
        String own = Parking.channel(channel, consumer);
        boolean held;
        try {
            held = isHeld(own, event.metadata());
        } catch (RuntimeException e) {
            return Optional.of(new Failure(consumer, e));
        }
        Optional<Failure> failure = held ? Optional.empty() : to(consumer, event, observer);
        if (!held && failure.filter(each -> !Blame.isExcused(each.cause())).isEmpty()) {
            return failure;
        }
        try {
            UUID id = ParkedCopy.id(own, event.metadata());
            parking.get().park(id, ParkedCopy.of(own, event, takenBy(consumer, event)));
            if (!held) {
                ConsumerLog.PARKED.limited(limiter, consumer, null, Call.idOf(event), channel, consumer, id, own);
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(new Failure(consumer, e));
        }
    }

    /** A redelivered event from before the parked ones is not held: behind them, it would come last. */
    private boolean isHeld(String own, EventMetadata event) {
        return Aggregates.ordering(event)
                .map(aggregate -> new AggregateKey(own, aggregate.type(), aggregate.id()))
                .filter(parking.get()::holds)
                .filter(key -> !ParkedCopy.precedes(event, parking.get().firstHeaders(key)))
                .isPresent();
    }

    private Optional<String> takenBy(String consumer, Envelope event) {
        return event.metadata()
                .attribute("type")
                .flatMap(type -> dispatcher.methodFor(channel, consumer, event.metadata()));
    }
}
