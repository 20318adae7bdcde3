package org.eeoutbox.relay.delivery.broker;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.relay.consumer.DueTime;
import org.jspecify.annotations.Nullable;

/**
 * Measures how far one channel is behind its broker, as the age that each partition's latest message had when it was consumed.
 * That counts only while more is waiting, so an idle channel has no lag. Thread-safe.
 */
public final class BrokerLag {

    /** A smaller lag counts as none, so that healthy traffic does not keep changing the node's report. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(10);

    /** A busy channel can be without a running call for this long, as between two fetches. */
    private static final Duration BETWEEN_CALLS = Duration.ofSeconds(2);

    private record Consumed(EventMetadata message, Instant at) {}

    private final Map<Partition, Consumed> latest = new ConcurrentHashMap<>();
    private final LongSupplier nanoClock;
    private final InstantSource clock;
    private volatile @Nullable Long consumedAt;

    public BrokerLag(LongSupplier nanoClock, InstantSource clock) {
        this.nanoClock = nanoClock;
        this.clock = clock;
    }

    public void consumed(EventMetadata message) {
        consumedAt = nanoClock.getAsLong();
        latest.put(
                new Partition(message.topic().orElse(""), message.partition().orElse(0)),
                new Consumed(message, clock.instant()));
    }

    public boolean hasConsumedWithin(Duration time) {
        Long at = consumedAt;
        return at != null && nanoClock.getAsLong() - at < time.toNanos();
    }

    /**
     * Returns the greatest lag of a partition, in whole seconds.
     *
     * @param records how many wait in each of the node's partitions; empty if the connector does not report that
     * @param calling whether one of the channel's consumers is being called
     */
    public Duration measure(Map<Partition, Double> records, boolean calling) {
        if (!calling && !hasConsumedWithin(BETWEEN_CALLS)) {
            latest.clear();
        } else if (records.isEmpty()) {
            // A partition that has been quiet beside busy ones has probably been read to its end.
            Instant newest = latest.values().stream()
                    .map(Consumed::at)
                    .max(Comparator.naturalOrder())
                    .orElse(Instant.EPOCH);
            latest.values().removeIf(each -> each.at().isBefore(newest.minus(NOTICEABLE)));
        } else {
            latest.keySet().removeIf(partition -> records.getOrDefault(partition, 0.0) == 0);
        }
        return latest.values().stream()
                .flatMap(each -> sentAt(each.message()).map(sent -> Duration.between(sent, each.at())).stream())
                .filter(lag -> lag.compareTo(NOTICEABLE) >= 0)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .truncatedTo(ChronoUnit.SECONDS);
    }

    /** Prefers the record's own time, since a replayed event may be much older. */
    private static Optional<Instant> sentAt(EventMetadata message) {
        String millis = BrokerRecord.detailsOf(message).getOrDefault("timestamp", "");
        return millis.matches("[1-9][0-9]{0,14}")
                ? Optional.of(Instant.ofEpochMilli(Long.parseLong(millis)))
                : DueTime.of(message);
    }
}
