package org.eeoutbox.relay.delivery.local;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;

/**
 * Remembers the events that a batch has committed before the relay sent them. If their claim ends first, as it does
 * after a second without an ack, the next claim finds them here and does not deliver them again. If an entry has
 * expired, the inbox skips the event as a duplicate. Thread-safe.
 */
final class DeliveredAhead {

    /**
     * How long a delivered event is remembered. If another node claims the event, only this expiry removes its entry.
     */
    private static final Duration EXPIRY = Duration.ofMinutes(1);

    private record Delivered(List<String> consumers, long since) {}

    private final Map<UUID, Delivered> entries = new ConcurrentHashMap<>();
    private final LongSupplier clock;

    DeliveredAhead(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /** Remembers which consumers are done with an event. */
    void put(UUID event, Delivery delivery) {
        List<String> done = delivery.progressOfConsumers().stream()
                .filter(ConsumerProgress::isDone)
                .map(ConsumerProgress::consumer)
                .toList();
        entries.put(event, new Delivered(done, clock.getAsLong()));
    }

    /** Forgets an event, and returns the consumers that are done with it. */
    List<String> take(UUID event) {
        Delivered delivered = entries.remove(event);
        return delivered == null ? List.of() : delivered.consumers();
    }

    void removeExpired() {
        long oldest = clock.getAsLong() - EXPIRY.toNanos();
        entries.values().removeIf(entry -> entry.since() - oldest < 0);
    }
}
