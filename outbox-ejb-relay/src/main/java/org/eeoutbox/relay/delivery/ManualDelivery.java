package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.engine.AttributedFailure;

/**
 * The engine's delivery without its schedulers, for the test kit: each method makes one attempt on the calling thread, and
 * returns the first failure. Calls have no timeout, and the default store stands for all. Thread-safe.
 */
public final class ManualDelivery {

    /**
     * A failed delivery of a row.
     *
     * @param cause what the consumer has thrown
     * @param forRelay makes the relay count the attempt by the consumer's policy, and postpone the row until the kit makes it due
     */
    public record Nack(Throwable cause, AttributedFailure forRelay) {}

    private record Parked(Delivery delivery, String consumer) {}

    private static final Duration NEVER = Duration.ofDays(1);

    private final Supplier<Parking> parking;
    private final Tables store;
    private final Map<String, Delivery> deliveries = new HashMap<>();
    private final Map<String, Parked> parked = new HashMap<>();

    /** Unless {@code parks} is set, a channel with {@code on-failure=park} fails like any other. */
    public ManualDelivery(Dispatcher dispatcher, Supplier<Parking> parking, boolean parks) {
        this.parking = parking;
        Routes routes = new Routes(dispatcher, parking, true);
        this.store = routes.defaultStore();
        Calls calls = Calls.once(dispatcher);
        for (String channel : dispatcher.channels()) {
            boolean configured = dispatcher.settings(channel).parks();
            Delivery delivery =
                    new Delivery(channel, dispatcher, calls, routes, parks && configured, (name, shard) -> {});
            deliveries.put(channel, delivery);
            for (String consumer : configured ? dispatcher.consumers(channel) : List.<String>of()) {
                parked.put(Parking.channel(channel, consumer), new Parked(delivery, consumer));
            }
        }
    }

    /** The channels of parked copies, whether or not this instance parks. */
    public Set<String> parkedChannels() {
        return Set.copyOf(parked.keySet());
    }

    /** Delivers an event that has no row in the outbox, to a channel that has consumers. */
    public Optional<Throwable> received(String channel, Envelope event) {
        return run(of(channel).received(event)).map(failed -> failed.failure().cause());
    }

    /** Delivers a row that the relay has claimed: a local event, or a parked copy. */
    public Optional<Nack> claimed(OutboxEvent event, String source) {
        LocalRow row = new LocalRow(event, parking);
        Parked copy = parked.get(event.channel());
        return run(copy == null ? of(event.channel()).local(row, store, source) : withoutWait(copy, row))
                .map(failed -> new Nack(failed.failure().cause(), LocalNacks.of(failed, NEVER)));
    }

    /** The kit skips every delay. */
    private Attempt withoutWait(Parked copy, LocalRow row) {
        return copy.delivery()
                .parked(
                        row,
                        store,
                        copy.consumer(),
                        RecordedFailure.of(row.event().message(), copy.consumer())
                                .filter(failure -> failure.cause() instanceof PermanentFailureException)
                                .filter(failure ->
                                        parking.get().isUntried(row.event().id())));
    }

    private Delivery of(String channel) {
        return requireNonNull(deliveries.get(channel), channel);
    }

    /** No queue drains meanwhile, so an attempt's few waits take no time. */
    private static Optional<Attempt.Failed> run(Attempt attempt) {
        Attempt.Result result;
        do {
            result = attempt.run(CallObserver.NONE);
        } while (result instanceof Attempt.Waiting);
        return result instanceof Attempt.Failed failed ? Optional.of(failed) : Optional.empty();
    }
}
