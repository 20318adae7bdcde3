package org.eeoutbox.relay.node;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Rollouts;
import org.eeoutbox.internal.consumer.Rollouts.Events;
import org.eeoutbox.internal.consumer.Rollouts.Interest;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.relay.engine.RelayListener;
import org.jspecify.annotations.Nullable;

/**
 * Notes in memory when this node has last delivered each type on its local channels, and has that compared with the consumers of newer
 * nodes. Logs what consumers of those channels have missed, on any node. Thread-safe.
 */
final class RolloutWatch implements RelayListener {
    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final LogMessage MISSED =
            () -> new LogMessage.Definition("org.eeoutbox.consumer", 386, Level.WARNING, "%s%s");

    private static final Duration WHILE_DELIVERING = Duration.ofSeconds(2);
    private static final Duration WHILE_IDLE = Duration.ofSeconds(20);
    private static final Duration RENEWAL = Duration.ofMinutes(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    /** A gap is logged again before it outgrows the time range of the logged command. */
    private static final Duration GROWTH = Duration.ofMinutes(5);

    /** {@code Outbox.append} accepts any type. */
    private static final int MAX_TYPES = 10_000;

    private final Rollouts rollouts;
    private final List<Interest> own;
    private final Set<String> channels;
    private final Host host;
    private final long startNanos = System.nanoTime();
    private final Map<Events, Long> delivered = new ConcurrentHashMap<>();
    private volatile boolean hasNewDeliveries;

    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private final Map<List<Object>, Instant> loggedUntil = new HashMap<>();
    private @Nullable Instant started;
    private long announcedAt;
    private long checkedAt;
    private boolean working;

    RolloutWatch(Rollouts rollouts, List<Interest> own, Host host) {
        this.rollouts = rollouts;
        this.own = own;
        this.channels = own.stream().map(each -> each.events().channel()).collect(Collectors.toSet());
        this.host = host;
        this.checkedAt = host.nanoTime() - WHILE_IDLE.toNanos();
    }

    @Override
    public void acked(OutboxEvent event, long nanos) {
        if (channels.contains(event.channel())) {
            Events events = new Events(event.channel(), event.message().type());
            if (delivered.size() < MAX_TYPES || delivered.containsKey(events)) {
                delivered.put(events, System.nanoTime());
                hasNewDeliveries = true;
            }
        }
    }

    /** A replay that comes too early is missed again. */
    @Override
    public void replayed(OutboxEvent event, long nanos) {
        acked(event, nanos);
    }

    /** Blocks while the database does. */
    void checkIfDue() {
        if (lock.tryLock()) {
            try {
                Duration interval = hasNewDeliveries && working ? WHILE_DELIVERING : WHILE_IDLE;
                if (host.nanoTime() - checkedAt >= interval.toNanos()) {
                    check();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /** Records the last deliveries on another thread, so that a database that hangs cannot hold up the stop. */
    void finish() {
        if (!hasNewDeliveries) {
            return;
        }
        try {
            Thread thread = host.newThread(this::check);
            thread.start();
            thread.join(STOP_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "The server has no thread to record the last deliveries.", e);
        }
    }

    private void check() {
        lock.lock();
        try {
            checkedAt = host.nanoTime();
            working = false;
            if (started == null || checkedAt - announcedAt >= RENEWAL.toNanos()) {
                started = rollouts.announce(own, started, startNanos);
                announcedAt = checkedAt;
            }
            if (started != null) {
                hasNewDeliveries = false;
                rollouts.compare(own, started, Map.copyOf(delivered)).forEach(this::log);
                working = true;
            }
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Could not compare this node's consumers with those of other nodes.", e);
        } finally {
            lock.unlock();
        }
    }

    private void log(ConsumerGap gap) {
        List<Object> key = List.of(gap.channel(), gap.consumer(), gap.type(), gap.from());
        Instant logged = loggedUntil.get(key);
        if (channels.contains(gap.channel()) && (logged == null || gap.until().isAfter(logged.plus(GROWTH)))) {
            loggedUntil.put(key, gap.until());
            MISSED.log(gap.explanation(), gap.command().map(line -> " " + line).orElse(""));
        }
    }
}
