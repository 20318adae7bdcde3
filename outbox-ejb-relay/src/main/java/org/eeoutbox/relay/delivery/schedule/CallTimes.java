package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** How a channel's recent call time divides among its consumers. Only the status uses it. Guarded by the scheduler's lock. */
final class CallTimes {

    /** All times are halved when their sum exceeds this, so that old calls fade. */
    private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<String, Long> nanosByConsumer = new HashMap<>();
    private long totalNanos;

    void add(String consumer, long nanos) {
        nanosByConsumer.merge(consumer, nanos, Long::sum);
        totalNanos += nanos;
        while (totalNanos > WINDOW_NANOS) {
            nanosByConsumer.replaceAll((name, time) -> time / 2);
            totalNanos /= 2;
        }
    }

    /** The consumer that has taken the most time; empty before the first call has ended. */
    Optional<String> busiest() {
        return nanosByConsumer.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
