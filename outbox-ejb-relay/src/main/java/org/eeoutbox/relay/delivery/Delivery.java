package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.Envelope;
import org.eeoutbox.internal.LogLimiter;
import org.eeoutbox.internal.Parking;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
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

    /** Empty if every consumer has processed the event or has it parked. */
    Optional<Failure> toAll(Envelope event, CallObserver observer) {
        List<Failure> failures = new ArrayList<>();
        for (String consumer : dispatcher.consumers(channel)) {
            (parks ? deliverOrPark(consumer, event, observer) : to(consumer, event, observer)).ifPresent(failures::add);
        }
        return failures.stream().findFirst();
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
            held = Aggregates.ordering(event.metadata())
                    .filter(aggregate -> parking.get().holds(new AggregateKey(own, aggregate.type(), aggregate.id())))
                    .isPresent();
        } catch (RuntimeException e) {
            return Optional.of(new Failure(consumer, e));
        }
        Optional<Failure> failure = held ? Optional.empty() : to(consumer, event, observer);
        if (!held && failure.filter(each -> !Blame.isExcused(each.cause())).isEmpty()) {
            return failure;
        }
        try {
            UUID id = ParkedCopy.id(own, event.metadata());
            parking.get().park(id, ParkedCopy.of(own, event));
            if (!held) {
                ConsumerLog.PARKED.limited(limiter, consumer, null, Call.idOf(event), channel, consumer, id, own);
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(new Failure(consumer, e));
        }
    }
}
