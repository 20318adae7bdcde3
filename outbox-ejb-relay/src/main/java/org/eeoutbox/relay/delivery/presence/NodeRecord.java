package org.eeoutbox.relay.delivery.presence;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.StopTask;
import org.jspecify.annotations.Nullable;

/**
 * Maintains this node's row in the crash journal, and detects whether the node may have started after an unclean stop. Another
 * node's row that exists at the start counts as a crash until that node renews it. Thread-safe.
 */
public final class NodeRecord {

    /** A node that has run for this time is not in a crash loop. A dead node's reservations and Kafka partitions are free well before. */
    public static final Duration PROBATION = Duration.ofMinutes(2);

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");

    public final UUID id;

    public final LongSupplier clock;
    private final Supplier<CallJournal> opener;
    private final Set<String> channels;

    /** The calls whose journal rows are still to be removed, each with the earliest time for that. */
    private final Map<UUID, Long> endings = new ConcurrentHashMap<>();

    private final Map<UUID, Instant> silent = new HashMap<>();
    private volatile @Nullable CallJournal journal;
    private volatile boolean unclean;
    private volatile boolean stopped;
    private volatile Instant joined = Instant.EPOCH;
    private volatile long joinedAt;

    /** Creates the record of a node that consumes {@code channels}. */
    public NodeRecord(UUID id, Supplier<CallJournal> opener, Set<String> channels, LongSupplier nanoClock) {
        this.id = id;
        this.opener = opener;
        this.channels = channels;
        this.clock = nanoClock;
    }

    /** The record of a node that has no journal, and so is never {@linkplain #refresh refreshed}. */
    public static NodeRecord none() {
        Supplier<CallJournal> missing = () -> {
            throw new IllegalStateException("This node has no journal.");
        };
        return new NodeRecord(UUID.randomUUID(), missing, Set.of(), () -> 0);
    }

    /** An id whose high bits identify the JVM, so that a row left by an earlier deployment in this JVM does not count as a crash. */
    public static UUID newId() {
        ProcessHandle process = ProcessHandle.current();
        long start = process.info().startInstant().map(Instant::toEpochMilli).orElseGet(System::nanoTime);
        return new UUID((start << 22) ^ process.pid(), UUID.randomUUID().getLeastSignificantBits());
    }

    /** The crash journal, if calls have to be recorded after an unclean stop; otherwise null. */
    public @Nullable CallJournal journalIfUnclean() {
        return unclean && !stopped ? journal : null;
    }

    /** Whether a time lies between this node's start and now, by the database's clock. A later time comes from a clock that is ahead. */
    public boolean wasRunningAt(Instant time) {
        return time.isAfter(joined)
                && time.isBefore(joined.plusNanos(clock.getAsLong() - joinedAt).plusSeconds(1));
    }

    /** Creates or renews the node's row. Call it before the first delivery. Blocks while the database does, and throws if that fails. */
    public synchronized void refresh() {
        long now = clock.getAsLong();
        CallJournal open = journal;
        if (stopped) {
            return;
        } else if (open != null) {
            renew(open, now);
        } else {
            join(opener.get(), now);
        }
    }

    private void join(CallJournal found, long now) {
        found.renew(id, channels);
        silent.putAll(found.nodes(channels));
        joined = requireNonNull(silent.get(id));
        silent.keySet().removeIf(other -> other.getMostSignificantBits() == id.getMostSignificantBits());
        unclean = !silent.isEmpty();
        joinedAt = now;
        journal = found;
    }

    private void renew(CallJournal open, long now) {
        open.renew(id, channels);
        endings.forEach((call, from) -> {
            if (now - from >= 0) {
                open.end(call);
                endings.remove(call);
            }
        });
        if (silent.isEmpty()) {
            return;
        }
        silent.entrySet().retainAll(open.nodes(channels).entrySet());
        unclean = !silent.isEmpty();
        // Dead nodes' rows stay for a while, so that other starting nodes find them too.
        // A server may take minutes from its start to its first call.
        if (now - joinedAt >= PROBATION.multipliedBy(5).toNanos()) {
            silent.keySet().forEach(open::remove);
            silent.clear();
        }
    }

    /** Removes a call's row at a later heartbeat. */
    public void endAfter(UUID call, Duration delay) {
        endings.put(call, clock.getAsLong() + delay.toNanos());
    }

    /** Records a clean stop. */
    public void stop() {
        stopped = true;
        CallJournal open = journal;
        if (open != null) {
            StopTask.run(() -> remove(open));
        }
    }

    private synchronized void remove(CallJournal open) {
        attempt(() -> open.remove(id));
    }

    /** Runs work on the journal, and returns false if it fails. No call depends on its row in the journal, and the relay reports an outage. */
    public static boolean attempt(Runnable work) {
        try {
            work.run();
            return true;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not use the journal of calls.", e);
            return false;
        }
    }
}
