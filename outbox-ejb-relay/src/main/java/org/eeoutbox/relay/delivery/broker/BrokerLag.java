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
 * That age depends on the producer's clock, so it counts only while this node sees a backlog too: the partition's waiting records
 * will take a while, or, if the connector does not count them, the channel has been busy for a while. Thread-safe.
 */
public final class BrokerLag {

    /** A smaller lag counts as none, so that healthy traffic does not keep changing the node's report. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(10);

    /** A busy channel can be without a running call for this long, as between two fetches. */
    private static final Duration BETWEEN_CALLS = Duration.ofSeconds(2);

    /** The least work that counts as a backlog. */
    private static final long BACKLOG_NANOS = Duration.ofSeconds(30).toNanos();

    /** The pace and the load are those of about this period. */
    private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

    /** A partition's latest message, and how many it has had since a time on the nanosecond clock. */
    private record Consumed(EventMetadata message, Instant at, double count, long since) {

        Consumed followedBy(Consumed next) {
            long elapsed = next.since - since;
            return elapsed > WINDOW_NANOS
                    ? new Consumed(next.message, next.at, (count + 1) / 2, since + elapsed / 2)
                    : new Consumed(next.message, next.at, count + 1, since);
        }

        /** Less than a second is too short to show a pace. */
        double nanosPerRecord(long now) {
            return Math.max(1e9, (double) (now - since)) / count;
        }
    }

    private final Map<Partition, Consumed> latest = new ConcurrentHashMap<>();
    private final LongSupplier nanoClock;
    private final InstantSource clock;
    private volatile @Nullable Long consumedAt;
    private long measuredAt;

    /** The recent time with a running call, less the time without one. */
    private long busyNanos;

    public BrokerLag(LongSupplier nanoClock, InstantSource clock) {
        this.nanoClock = nanoClock;
        this.clock = clock;
        this.measuredAt = nanoClock.getAsLong();
    }

    public void consumed(EventMetadata message) {
        long now = nanoClock.getAsLong();
        consumedAt = now;
        latest.merge(
                new Partition(message.topic().orElse(""), message.partition().orElse(0)),
                new Consumed(message, clock.instant(), 1, now),
                Consumed::followedBy);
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
    public synchronized Duration measure(Map<Partition, Double> records, boolean calling) {
        long elapsed = nanoClock.getAsLong() - measuredAt;
        measuredAt += elapsed;
        busyNanos = calling ? Math.min(WINDOW_NANOS, busyNanos + elapsed) : Math.max(0, busyNanos - elapsed);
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
        return latest.entrySet().stream()
                .filter(each -> isBacklog(each.getValue(), records.getOrDefault(each.getKey(), Double.NaN)))
                .map(Map.Entry::getValue)
                .flatMap(each -> sentAt(each.message()).map(sent -> Duration.between(sent, each.at())).stream())
                .filter(lag -> lag.compareTo(NOTICEABLE) >= 0)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .truncatedTo(ChronoUnit.SECONDS);
    }

    private boolean isBacklog(Consumed partition, double waiting) {
        if (Double.isNaN(waiting)) {
            return busyNanos >= BACKLOG_NANOS;
        }
        return waiting * partition.nanosPerRecord(measuredAt) >= (double) BACKLOG_NANOS;
    }

    /** Prefers the record's own time, since a replayed event may be much older. */
    private static Optional<Instant> sentAt(EventMetadata message) {
        String millis = BrokerRecord.detailsOf(message).getOrDefault("timestamp", "");
        return millis.matches("[1-9][0-9]{0,14}")
                ? Optional.of(Instant.ofEpochMilli(Long.parseLong(millis)))
                : DueTime.of(message);
    }
}
