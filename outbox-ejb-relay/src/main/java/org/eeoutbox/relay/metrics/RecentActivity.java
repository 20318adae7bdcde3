package org.eeoutbox.relay.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.RelayListener;
import org.jspecify.annotations.NullMarked;

/** Keeps five minutes of throughput and lag per channel, with or without a metrics registry. Thread-safe. */
@NullMarked
public final class RecentActivity implements RelayListener {

    private static final int INTERVAL_MILLIS = 5_000;
    private static final int SAMPLES = 60;

    private final Map<String, Ring> rings = new ConcurrentHashMap<>();
    private final Map<String, String> outages = new ConcurrentHashMap<>();
    private final LongSupplier epochMillis;

    /** Starts with no activity. */
    public RecentActivity(Collection<String> channels, LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
        channels.forEach(channel -> rings.put(channel, new Ring()));
    }

    /** Reports the completed intervals, and adds the failure behind each channel's problem. */
    public Map<String, RelayStatus.Channel> report(
            Function<String, Optional<String>> problems, Predicate<String> local) {
        long current = epochMillis.getAsLong() / INTERVAL_MILLIS;
        Map<String, RelayStatus.Channel> report = new TreeMap<>();
        rings.forEach((channel, ring) -> report.put(
                channel,
                new RelayStatus.Channel(
                        problems.apply(channel).map(problem -> problem + outages.getOrDefault(channel, "")),
                        LongStream.range(current - SAMPLES, current)
                                .mapToObj(ring::sample)
                                .toList(),
                        local.test(channel))));
        return report;
    }

    @Override
    public void acked(OutboxEvent event, long nanos) {
        count(event, event.sequence().isPresent());
    }

    @Override
    public void replayed(OutboxEvent event, long nanos) {
        count(event, false);
    }

    private void count(OutboxEvent event, boolean withLag) {
        long now = epochMillis.getAsLong();
        Ring ring = rings.get(event.channel());
        if (ring != null) { // A channel that carries only operators' requests has none.
            ring.add(now / INTERVAL_MILLIS, withLag ? now - event.occurredAt().toEpochMilli() : 0);
        }
    }

    @Override
    public void paused(String channel, Duration delay, Throwable cause) {
        outages.put(channel, " (" + FailureText.classes(cause) + ")");
    }

    @Override
    public void resumed(String channel) {
        outages.remove(channel);
    }

    private static final class Ring {
        private static final int SLOTS = SAMPLES + 1;

        private final long[] intervals = new long[SLOTS];
        private final long[] acks = new long[SLOTS];
        private final long[] lags = new long[SLOTS];

        synchronized void add(long interval, long lagMillis) {
            int slot = Math.floorMod(interval, SLOTS);
            if (intervals[slot] != interval) {
                intervals[slot] = interval;
                acks[slot] = 0;
                lags[slot] = 0;
            }
            acks[slot]++;
            lags[slot] = Math.max(lags[slot], lagMillis);
        }

        synchronized RelayStatus.Sample sample(long interval) {
            int slot = Math.floorMod(interval, SLOTS);
            Instant end = Instant.ofEpochMilli((interval + 1) * INTERVAL_MILLIS);
            return intervals[slot] == interval
                    ? new RelayStatus.Sample(end, acks[slot] * 1000.0 / INTERVAL_MILLIS, Duration.ofMillis(lags[slot]))
                    : new RelayStatus.Sample(end, 0, Duration.ZERO);
        }
    }
}
