package org.eeoutbox.relay.delivery.crash;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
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
    static final Duration PROBATION = Duration.ofMinutes(2);

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final Duration RENEWAL = Duration.ofSeconds(15);

    /** The node's id. Its high bits identify the JVM, so that a row left by an earlier deployment in this JVM does not count as a crash. */
    final UUID id;

    final LongSupplier clock;
    private final Supplier<Optional<CallJournal>> opener;
    private final Set<String> channels;
    private final ReentrantLock lock = new ReentrantLock();

    /** The calls whose journal rows are still to be removed, each with the earliest time for that. */
    private final Map<UUID, Long> endings = new ConcurrentHashMap<>();

    private final Map<UUID, Instant> silent = new HashMap<>();
    private volatile @Nullable CallJournal journal;
    private volatile boolean unclean;
    private volatile boolean stopped;
    private volatile Instant joined = Instant.EPOCH;
    private volatile long joinedAt;
    private long dueAt;

    /** Creates the record of a node that consumes {@code channels}. */
    public NodeRecord(Supplier<Optional<CallJournal>> opener, Set<String> channels, LongSupplier nanoClock) {
        this(new UUID(thisJvm(), UUID.randomUUID().getLeastSignificantBits()), opener, channels, nanoClock);
    }

    NodeRecord(UUID id, Supplier<Optional<CallJournal>> opener, Set<String> channels, LongSupplier nanoClock) {
        this.id = id;
        this.opener = opener;
        this.channels = channels;
        this.clock = nanoClock;
        this.dueAt = nanoClock.getAsLong();
    }

    public UUID id() {
        return id;
    }

    private static long thisJvm() {
        ProcessHandle process = ProcessHandle.current();
        return (process.info().startInstant().map(Instant::toEpochMilli).orElseGet(System::nanoTime) << 22)
                ^ process.pid();
    }

    /** The crash journal, if calls have to be recorded after an unclean stop; otherwise null. */
    @Nullable
    CallJournal journalIfUnclean() {
        return unclean && !stopped ? journal : null;
    }

    /** Whether a time lies between this node's start and now, by the database's clock. A later time comes from a clock that is ahead. */
    boolean wasRunningAt(Instant time) {
        return time.isAfter(joined)
                && time.isBefore(joined.plusNanos(clock.getAsLong() - joinedAt).plusSeconds(1));
    }

    /** Creates or renews the node's row. Call it before the first delivery and at each heartbeat. Blocks while the database does. */
    public void refresh() {
        if (!lock.tryLock()) {
            return;
        }
        try {
            long now = clock.getAsLong();
            if (stopped || now - dueAt < 0) {
                return;
            }
            dueAt = now + RENEWAL.toNanos();
            CallJournal open = journal;
            if (open != null) {
                attempt(() -> renew(open, now));
            } else {
                attempt(() -> opener.get().ifPresent(found -> join(found, now)));
            }
        } finally {
            lock.unlock();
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
    void endAfter(UUID call, Duration delay) {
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

    private void remove(CallJournal open) {
        lock.lock();
        try {
            attempt(() -> open.remove(id));
        } finally {
            lock.unlock();
        }
    }

    /** Runs work on the journal, and returns false if it fails. Delivery never depends on the journal, and the relay reports an outage. */
    static boolean attempt(Runnable work) {
        try {
            work.run();
            return true;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not use the journal of calls.", e);
            return false;
        }
    }
}
