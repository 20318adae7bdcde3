package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.Envelope;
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

    /** How long a row waits for another store than its own. */
    private static final Duration OTHER_STORE = Duration.ofSeconds(2);

    /** A tenant's first event has found its store, which the scheduler may be holding back. */
    private static final Attempt.Result REQUEUE = new Attempt.Waiting(0);

    private final String channel;
    private final Dispatcher dispatcher;
    private final Calls calls;
    private final Routes routes;

    /** By consumer; empty unless the channel parks. */
    private final Map<String, Hold> holds = new LinkedHashMap<>();

    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    Delivery(
            String channel,
            Dispatcher dispatcher,
            Calls calls,
            Routes routes,
            boolean parks,
            BiConsumer<String, ShardId> wakeRelay) {
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.calls = calls;
        this.routes = routes;
        if (parks) {
            for (String consumer : dispatcher.consumers(channel)) {
                holds.put(consumer, new Hold(dispatcher, channel, consumer, wakeRelay));
            }
        }
    }

    /** Call it once. */
    Batches batches() {
        return dispatcher.settings(channel).batchSize() > 1
                ? new BatchDelivery(channel, dispatcher, calls, routes, holds)
                : Batches.NONE;
    }

    Attempt received(Envelope event) {
        return new ToAll(event, null, null);
    }

    Attempt local(LocalRow row, Tables store, String source) {
        return new ToAll(relayed(Envelope.of(row.event(), source)), row, store);
    }

    Attempt parked(LocalRow copy, Tables store, String consumer) {
        return parked(
                copy,
                store,
                consumer,
                RecordedFailure.of(copy.event().message(), consumer).filter(failure -> copy.isUntried()));
    }

    /** A recorded failure stands in for the copy's first call. */
    Attempt parked(LocalRow copy, Tables store, String consumer, Optional<Failure> recorded) {
        return new OfCopy(copy, store, consumer, recorded);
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
    private abstract class Calling implements Attempt, Affinity {
        private final Map<String, Failure> timedOut = new ConcurrentHashMap<>();
        final @Nullable LocalRow row;
        final @Nullable Tables rowStore;
        volatile boolean outage;

        Calling(@Nullable LocalRow row, @Nullable Tables rowStore) {
            this.row = row;
            this.rowStore = rowStore;
        }

        @Override
        public Affinity affinity() {
            return this;
        }

        @Override
        public @Nullable Tables store() {
            return routes.lastStoreOf(tenant());
        }

        @Override
        public boolean metOutage() {
            return outage;
        }

        @Override
        public void timedOut(String consumer, Failure failure) {
            timedOut.put(consumer, failure);
        }

        Setback setback(String consumer, Failure failure) {
            return Setback.of(consumer, failure, dispatcher.retries(channel).of(consumer));
        }

        /** The relay pauses a whole channel for an outage, which is right only if it is that of the relay's own store. */
        Result result(String consumer, Optional<Failure> failure) {
            if (failure.isEmpty()) {
                return new Done();
            }
            Setback setback = setback(consumer, failure.get());
            boolean excused = setback.kind() == Setback.Kind.OUTAGE;
            outage = outage || excused;
            Tables needed = store();
            boolean elsewhere = rowStore != null && needed != null && !needed.is(rowStore);
            return Failed.of(List.of(excused && elsewhere ? setback.asWait(OTHER_STORE) : setback));
        }

        Optional<Failure> call(String consumer, Route route, CallObserver watch) {
            Failure reported = timedOut.remove(consumer);
            if (reported != null) {
                return Optional.of(calls.timedOut(channel, route, reported));
            }
            return calls.call(channel, consumer, route, row == null ? watch : row.guard(watch));
        }
    }

    private final class ToAll extends Calling {
        private final Set<String> remaining = new CopyOnWriteArraySet<>(dispatcher.consumers(channel));
        private volatile Routes.Owned owned;
        private int waits;

        ToAll(Envelope event, @Nullable LocalRow row, @Nullable Tables rowStore) {
            super(row, rowStore);
            this.owned = routes.identify(event);
        }

        @Override
        public @Nullable String tenant() {
            return owned.tenant();
        }

        @Override
        public boolean isDerived() {
            return owned.derived();
        }

        @Override
        public Result run(CallObserver watch) {
            return run(watch, Set.of());
        }

        @Override
        public Result run(CallObserver watch, Set<String> leftOut) {
            outage = false;
            if (leftOut.containsAll(remaining)) {
                return new Done();
            }
            boolean unplaced = store() == null;
            Route route = route();
            if (unplaced && store() != null) {
                return REQUEUE;
            }
            List<Setback> failures = new ArrayList<>();
            for (String consumer : List.copyOf(remaining)) {
                if (leftOut.contains(consumer)) {
                    continue;
                }
                Result result = serve(consumer, route, watch);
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

        private Route route() {
            Routes.Owned found = routes.again(owned);
            owned = found;
            return routes.admit(found, rowStore);
        }

        private Result serve(String consumer, Route route, CallObserver watch) {
            Hold hold = holds.get(consumer);
            try {
                if (row != null) {
                    row.requireUnchanged();
                }
                return hold == null
                        ? result(consumer, call(consumer, route, watch))
                        : callOrPark(consumer, hold, route, watch);
            } catch (RuntimeException e) {
                return result(consumer, Optional.of(new Failure(consumer, e)));
            }
        }

        private Result callOrPark(String consumer, Hold hold, Route route, CallObserver watch) {
            boolean clear = row != null && row.isClaimed() && hold.isClear(route, row.queues());
            for (Route.Queue queue : clear ? List.<Route.Queue>of() : route.queues()) {
                Supplier<OutboxMessage> copy = () -> copy(consumer, hold, route, queue);
                Hold.Decision decision = hold.decide(route, queue, copy);
                if (decision == Hold.Decision.WAIT && waits < MAX_WAITS) {
                    return new Waiting(0);
                }
                if (decision == Hold.Decision.WAIT || decision == Hold.Decision.PARK) {
                    hold.park(queue.store(), copy.get(), row == null ? null : row.event());
                }
                if (decision != Hold.Decision.CALL) {
                    return new Done();
                }
            }
            Failure failure = call(consumer, route, watch).orElse(null);
            return failure == null || Blame.isExcused(failure.cause())
                    ? result(consumer, Optional.ofNullable(failure))
                    : parkFailed(setback(consumer, failure), hold, route);
        }

        private OutboxMessage copy(String consumer, Hold hold, Route route, Route.Queue queue) {
            Envelope event = route.event();
            return ParkedCopy.of(hold.channel(), event, queue.aggregate(), purpose(consumer, event.metadata()));
        }

        /** A wait is also kept for an event that cannot be parked. */
        private Result parkFailed(Setback setback, Hold hold, Route route) {
            String consumer = setback.consumer();
            if (row != null) {
                row.queues().forget(hold, route.home());
            }
            UUID id;
            try {
                OutboxMessage copy = RecordedFailure.addTo(copy(consumer, hold, route, route.home()), setback);
                id = hold.parkFailed(route, copy, row == null ? null : row.event());
            } catch (OutboxMessageException e) {
                if (setback.kind() == Setback.Kind.WAIT) {
                    return Failed.of(List.of(setback));
                }
                throw e;
            }
            ConsumerLog.PARKED.limited(
                    limiter, consumer, null, Call.idOf(route.event()), channel, consumer, id, hold.channel());
            return new Done();
        }

        @Override
        public Optional<Outstanding> outstanding() {
            return Optional.of(new Outstanding(owned, remaining, row, rowStore));
        }

        @Override
        public void skip() {
            ConsumerSupport inbox = dispatcher.support();
            for (String consumer : remaining) {
                if (dispatcher.isIdempotent(channel, consumer) && inbox.rejectsGaps(consumer)) {
                    Route route = route();
                    route.scope().run(() -> inbox.drop(route.event().metadata(), consumer));
                }
            }
        }
    }

    private final class OfCopy extends Calling {
        private final LocalRow copy;
        private final Tables store;
        private final String consumer;
        private final Optional<Failure> recorded;
        private volatile @Nullable String tenant;

        OfCopy(LocalRow copy, Tables store, String consumer, Optional<Failure> recorded) {
            super(copy, store);
            this.copy = copy;
            this.store = store;
            this.consumer = consumer;
            this.recorded = recorded;
            this.tenant = ParkedCopy.tenant(copy.event().message()).orElse(null);
        }

        @Override
        public @Nullable String tenant() {
            return tenant;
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
            Envelope event = ParkedCopy.restore(message, store.parking().get().followsSkip(copy.event(), consumer));
            boolean unplaced = store() == null;
            Route route = routes.admit(routes.identify(local ? relayed(event) : event), local ? store : null);
            tenant = route.owned().tenant();
            if (unplaced && store() != null) {
                return REQUEUE;
            }
            Hold hold = holds.get(consumer);
            if (routes.hasTenants() && hold != null && hold.followsOwnQueue(route, store, message)) {
                throw new RetryAfterException(
                        "Earlier events of its aggregate are parked under its tenant.", OTHER_STORE);
            }
            Optional<Failure> failure = call(consumer, route, watch);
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
                            .ifPresent(method -> hold.park(
                                    store, ParkedCopy.forAnother(message, hold.channel(), method), copy.event()));
                }
            });
        }
    }
}
