package org.eeoutbox.relay.delivery.local;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The events that a batch has committed before the relay sent them. If their claim ends first, as it does after a second without
 * an ack, the next claim finds them here and does not deliver them again. The inbox skips those that have expired. Thread-safe.
 */
final class DeliveredAhead {

    /** Another node may claim the events, and then nothing else removes them. */
    private static final Duration EXPIRY = Duration.ofMinutes(1);

    private record Entry(Set<String> remaining, long since) {}

    private final Map<UUID, Entry> entries = new ConcurrentHashMap<>();

    /** Remembers which consumers have yet to get an event. */
    void put(UUID event, Set<String> remaining) {
        entries.put(event, new Entry(Set.copyOf(remaining), System.nanoTime()));
    }

    /** Forgets an event, and returns the consumers that have yet to get it. */
    Optional<Set<String>> take(UUID event) {
        return Optional.ofNullable(entries.remove(event)).map(Entry::remaining);
    }

    void removeExpired() {
        long oldest = System.nanoTime() - EXPIRY.toNanos();
        entries.values().removeIf(entry -> entry.since() - oldest < 0);
    }
}
