package org.eeoutbox.relay.node;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.relay.metrics.Metric;

/** Exports which consumers no node runs, including those of other applications on the same tables. Thread-safe. */
final class MissingConsumerGauges {

    private static final System.Logger LOG = Log.named("org.eeoutbox.relay");
    private static final long INTERVAL = Duration.ofMinutes(1).toNanos();

    /** A node that has lost the database must not keep the alert firing after the consumer is back. */
    private static final long VALIDITY = 3 * INTERVAL;

    private record Key(String channel, String consumer) {}

    private record Reading(Set<Key> missing, long at) {}

    private final Meter meter;
    private final Supplier<List<ConsumerReport>> source;
    private final LongSupplier clock;
    private final Map<Key, DoubleSupplier> gauges = new HashMap<>();
    private volatile Reading reading = new Reading(Set.of(), 0);
    private long dueAt;
    private boolean closed;

    MissingConsumerGauges(Meter meter, Supplier<List<ConsumerReport>> source, LongSupplier nanoClock) {
        this.meter = meter;
        this.source = source;
        this.clock = nanoClock;
        this.dueAt = nanoClock.getAsLong();
    }

    /** Registers a consumer's gauge, even if it did so before: a WAR that stops removes it from a registry that WARs share. */
    synchronized void export(String channel, String consumer) {
        if (!closed) {
            DoubleSupplier value = gauges.computeIfAbsent(new Key(channel, consumer), key -> () -> valueOf(key));
            meter.gauge(Metric.CONSUMER_MISSING, value, channel, consumer);
        }
    }

    private double valueOf(Key key) {
        Reading last = reading;
        return last.missing().contains(key) && clock.getAsLong() - last.at() < VALIDITY ? 1 : 0;
    }

    /** Blocks while the database does. */
    void refreshIfDue() {
        if (!beginInterval()) {
            return;
        }
        try {
            Set<Key> missing = source.get().stream()
                    .map(last -> new Key(last.channel(), last.consumer()))
                    .collect(Collectors.toSet());
            reading = new Reading(missing, clock.getAsLong());
            missing.forEach(key -> export(key.channel(), key.consumer()));
        } catch (RuntimeException e) {
            // The relay logs an outage. A failing metrics backend must not end the node's reports, which share this
            // thread.
            LOG.log(Level.DEBUG, "Could not export the consumers that no node runs.", e);
        }
    }

    private synchronized boolean beginInterval() {
        long now = clock.getAsLong();
        if (now - dueAt < 0) {
            return false;
        }
        dueAt = now + INTERVAL;
        return true;
    }

    /** Call it before closing the meter, so that a running refresh leaves no gauge behind. */
    synchronized void close() {
        closed = true;
    }
}
