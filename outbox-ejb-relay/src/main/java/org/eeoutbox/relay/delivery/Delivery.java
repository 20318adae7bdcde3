package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Takes the events of one channel through its consumers, and parks them for those that fail if the channel is set up for that.
 * The same for local events, received events and parked copies. Thread-safe.
 */
final class Delivery {

    /** An event waits for a draining queue eight times, each twice as long: about a second in all. */
    private static final long FIRST_WAIT_NANOS = 4_000_000;

    private static final int MAX_WAITS = 8;

    private final String channel;
    private final Dispatcher dispatcher;
    private final Calls calls;
    private final Supplier<Parking> parking;

    /** By consumer; empty unless the channel parks. */
    private final Map<String, Hold> holds = new LinkedHashMap<>();

    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    Delivery(
            String channel,
            Dispatcher dispatcher,
            Calls calls,
            Supplier<Parking> parking,
            boolean parks,
            Consumer<ShardId> wakeRelay) {
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.calls = calls;
        this.parking = parking;
        if (parks) {
            for (String consumer : dispatcher.consumers(channel)) {
                holds.put(consumer, new Hold(dispatcher, channel, consumer, parking, wakeRelay));
            }
        }
    }

    /** Call it once. */
    Batches batches() {
        return dispatcher.settings(channel).batchSize() > 1
                ? new BatchDelivery(channel, dispatcher, calls, holds)
                : Batches.NONE;
    }

    Attempt received(Envelope event) {
        return new ToAll(event, null);
    }

    Attempt local(LocalRow row, String source) {
        return new ToAll(relayed(Envelope.of(row.event(), source)), row);
    }

    Attempt parked(LocalRow copy, String consumer) {
        return parked(
                copy,
                consumer,
                RecordedFailure.of(copy.event().message(), consumer).filter(failure -> copy.isUntried()));
    }

    /** A recorded failure stands in for the copy's first call. */
    Attempt parked(LocalRow copy, String consumer, Optional<Failure> recorded) {
        return new OfCopy(copy, consumer, recorded);
    }

    private static Envelope relayed(Envelope event) {
        return new Envelope(new RelayedEvent(event.metadata()), event.payload());
    }

    /** Why a parked event has to stay for another version of its consumer, if it has to. */
    Optional<String> whyUnknown(String consumer, OutboxEvent parked) {
        return Optional.ofNullable(parked.message().headers().get(ParkedCopy.METHOD))
                .filter(method -> dispatcher.settings(channel).unknownTypes() != UnknownTypes.SKIP)
                .filter(method -> methodFor(consumer, parked).isEmpty())
                .map(method -> "It was parked for " + method
                        + ", and the consumer of the deployment that found it does not take it.");
    }

    private Optional<String> methodFor(String consumer, OutboxEvent parked) {
        try {
            return dispatcher.methodFor(
                    channel, consumer, ParkedCopy.metadata(parked.message().headers()));
        } catch (RuntimeException unreadable) {
            return Optional.of(consumer); // Its delivery fails with the cause.
        }
    }

    private Optional<String> takenBy(String consumer, EventMetadata event) {
        return event.attribute("type").flatMap(type -> dispatcher.methodFor(channel, consumer, event));
    }

    /** The header that says why a consumer gets a copy. */
    private Map.Entry<String, String> purpose(String consumer, EventMetadata event) {
        return takenBy(consumer, event)
                .map(method -> Map.entry(ParkedCopy.METHOD, method))
                .or(() -> holds.keySet().stream()
                        .filter(other -> takenBy(other, event).isPresent())
                        .findFirst()
                        .map(other -> Map.entry(ParkedCopy.TAKEN_BY, other)))
                .orElseGet(() -> Map.entry(ParkedCopy.UNKNOWN_TO, ParkedCopy.names(holds.keySet())));
    }

    /** An attempt whose calls can time out. Its runs follow each other, apart from abandoned ones, which change nothing. */
    private abstract class Calling implements Attempt {
        private final Map<String, Failure> timedOut = new ConcurrentHashMap<>();
        final @Nullable LocalRow row;

        Calling(@Nullable LocalRow row) {
            this.row = row;
        }

        @Override
        public void timedOut(String consumer, Failure failure) {
            timedOut.put(consumer, failure);
        }

        Setback setback(String consumer, Failure failure) {
            return Setback.of(consumer, failure, dispatcher.retries(channel).of(consumer));
        }

        Result result(String consumer, Optional<Failure> failure) {
            return failure.<Result>map(each -> Failed.of(List.of(setback(consumer, each))))
                    .orElseGet(Done::new);
        }

        Optional<Failure> call(String consumer, Envelope event, CallObserver watch) {
            Failure reported = timedOut.remove(consumer);
            if (reported != null) {
                return Optional.of(calls.timedOut(channel, event, reported));
            }
            return calls.call(channel, consumer, event, row == null ? watch : row.guard(watch));
        }
    }

    private final class ToAll extends Calling {
        private final Envelope event;
        private final Set<String> remaining = new CopyOnWriteArraySet<>(dispatcher.consumers(channel));
        private int waits;

        ToAll(Envelope event, @Nullable LocalRow row) {
            super(row);
            this.event = event;
        }

        @Override
        public Result run(CallObserver watch) {
            return run(watch, Set.of());
        }

        @Override
        public Result run(CallObserver watch, Set<String> leftOut) {
            List<Setback> failures = new ArrayList<>();
            for (String consumer : List.copyOf(remaining)) {
                if (leftOut.contains(consumer)) {
                    continue;
                }
                Result result = serve(consumer, watch);
                if (result instanceof Done) {
                    remaining.remove(consumer);
                } else if (result instanceof Failed failed) {
                    failures.addAll(failed.setbacks());
                }
            }
            if (!failures.isEmpty()) {
                return Failed.of(failures);
            }
            return leftOut.containsAll(remaining) ? new Done() : new Waiting(FIRST_WAIT_NANOS << waits++);
        }

        private Result serve(String consumer, CallObserver watch) {
            Hold hold = holds.get(consumer);
            try {
                if (row != null) {
                    row.requireUnchanged();
                }
                return hold == null
                        ? result(consumer, call(consumer, event, watch))
                        : callOrPark(consumer, hold, watch);
            } catch (RuntimeException e) {
                return result(consumer, Optional.of(new Failure(consumer, e)));
            }
        }

        private Result callOrPark(String consumer, Hold hold, CallObserver watch) {
            Supplier<OutboxMessage> copy =
                    () -> ParkedCopy.of(hold.channel(), event, purpose(consumer, event.metadata()));
            OutboxEvent original = row == null ? null : row.event();
            boolean clear = row != null && row.isClaimed() && hold.isClear(event.metadata(), row.queues());
            Hold.Decision decision = clear ? Hold.Decision.CALL : hold.decide(event.metadata(), copy);
            if (decision == Hold.Decision.WAIT && waits < MAX_WAITS) {
                return new Waiting(0);
            }
            switch (decision) {
                case WAIT, PARK -> hold.park(copy.get(), original);
                case PARKED_ALREADY -> {}
                case CALL -> {
                    Failure failure = call(consumer, event, watch).orElse(null);
                    if (failure == null || Blame.isExcused(failure.cause())) {
                        return result(consumer, Optional.ofNullable(failure));
                    }
                    return parkFailed(setback(consumer, failure), hold, copy);
                }
            }
            return new Done();
        }

        /** A wait is also kept for an event that cannot be parked. */
        private Result parkFailed(Setback setback, Hold hold, Supplier<OutboxMessage> copy) {
            if (row != null) {
                Aggregates.ordering(event.metadata())
                        .ifPresent(aggregate -> row.queues().forget(hold, aggregate));
            }
            UUID id;
            try {
                id = hold.parkFailed(RecordedFailure.addTo(copy.get(), setback), row == null ? null : row.event());
            } catch (OutboxMessageException e) {
                if (setback.kind() == Setback.Kind.WAIT) {
                    return Failed.of(List.of(setback));
                }
                throw e;
            }
            String consumer = setback.consumer();
            ConsumerLog.PARKED.limited(
                    limiter, consumer, null, Call.idOf(event), channel, consumer, id, hold.channel());
            return new Done();
        }

        @Override
        public Optional<Outstanding> outstanding() {
            return Optional.of(new Outstanding(event, remaining, row));
        }

        @Override
        public void skip() {
            remaining.stream()
                    .filter(consumer -> dispatcher.isIdempotent(channel, consumer))
                    .filter(dispatcher.support()::rejectsGaps)
                    .forEach(consumer -> dispatcher.support().drop(event.metadata(), consumer));
        }
    }

    private final class OfCopy extends Calling {
        private final LocalRow copy;
        private final String consumer;
        private final Optional<Failure> recorded;

        OfCopy(LocalRow copy, String consumer, Optional<Failure> recorded) {
            super(copy);
            this.copy = copy;
            this.consumer = consumer;
            this.recorded = recorded;
        }

        @Override
        public Result run(CallObserver watch) {
            try {
                copy.requireUnchanged();
                return recorded.isPresent() ? result(consumer, recorded) : deliver(watch);
            } catch (RuntimeException e) {
                // Such as headers that were repaired wrongly.
                return result(consumer, Optional.of(new Failure(consumer, e)));
            }
        }

        private Result deliver(CallObserver watch) {
            OutboxMessage message = copy.event().message();
            boolean local = dispatcher.isLocal(channel);
            Envelope event = ParkedCopy.restore(message, parking.get().followsSkip(copy.event(), consumer));
            Optional<Failure> failure = call(consumer, local ? relayed(event) : event, watch);
            if (failure.isEmpty()) {
                handOver(message, event.metadata());
            }
            return result(consumer, failure);
        }

        /** A consumer that was added for an unknown type has no copy of its own, so it gets one now. */
        private void handOver(OutboxMessage message, EventMetadata event) {
            boolean failsUnknown = dispatcher.settings(channel).unknownTypes() == UnknownTypes.FAIL;
            holds.forEach((other, hold) -> {
                if (!other.equals(consumer) && ParkedCopy.mayBeOwedTo(message, other, failsUnknown)) {
                    takenBy(other, event)
                            .ifPresent(method ->
                                    hold.park(ParkedCopy.forAnother(message, hold.channel(), method), copy.event()));
                }
            });
        }
    }
}
