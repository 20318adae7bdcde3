package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.RelayLog;

/**
 * One listed store on this node: its relay, its polls and its retention. The supervisor's thread starts all of them, and
 * none of its calls reaches the database. Any thread may report commits and ask for the status.
 */
final class SupervisedStore {

    private static final Duration UNRESPONSIVE = Duration.ofSeconds(10);

    /** A query on a lost connection may never return. One such poll is left behind, so that the store can recover. */
    private static final Duration ABANDONED = Duration.ofSeconds(30);

    private static final long RETENTION_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long IDLE_RETENTION_NANOS = Duration.ofMinutes(5).toNanos();

    private final Store store;
    private final Optional<StoreRelay> relay;
    private final StoreRuntime runtime;
    private final PollSchedule schedule;
    private final StoreCondition condition;
    private final LogLimiter retentionFailures;
    private volatile boolean touched;
    private volatile boolean checked;
    private volatile boolean retentionDue;
    private volatile long cleanedAt;
    private volatile BackgroundTask poll = BackgroundTask.NONE;
    private volatile BackgroundTask abandonedPoll = BackgroundTask.NONE;
    private volatile BackgroundTask retention = BackgroundTask.NONE;

    /** The relay is empty on a node that only stores events. */
    SupervisedStore(Store store, Optional<StoreRelay> relay, StoreRuntime runtime) {
        this.store = store;
        this.relay = relay;
        this.runtime = runtime;
        this.schedule = new PollSchedule(
                runtime.heartbeat(), () -> ThreadLocalRandom.current().nextDouble(), runtime.now());
        this.condition = new StoreCondition(store.name(), runtime.nanoClock());
        this.retentionFailures = new LogLimiter(runtime.nanoClock());
        this.cleanedAt = runtime.now() - IDLE_RETENTION_NANOS;
    }

    Store store() {
        return store;
    }

    Optional<StoreRelay> relay() {
        return relay;
    }

    /**
     * Returns the store's relay unless the store is failing, when the relay's figures and channel states mean nothing.
     */
    Optional<StoreRelay> workingRelay() {
        return relay.filter(each -> condition.status().state() == State.AVAILABLE
                && each.claimFailure().isEmpty());
    }

    StoreStatus status() {
        StoreStatus polled = condition.status();
        if (polled.state() != State.AVAILABLE) {
            return polled;
        }
        return relay.flatMap(StoreRelay::claimFailure)
                .map(condition::unavailable)
                .orElseGet(() -> new StoreStatus(
                        polled.name(),
                        State.AVAILABLE,
                        Optional.empty(),
                        relay.map(StoreRelay::backlog).orElse(Map.of())));
    }

    void committed(CapturedEvents captured) {
        relay.ifPresent(each -> {
            each.committed(captured);
            touch();
        });
    }

    /** Has it polled like a busy store for a while. */
    void touch() {
        if (!touched) {
            touched = true;
        }
    }

    /** Starts the workers that have work, and notices a poll that hangs. */
    void supervise(long now) {
        if (relay.filter(each -> each.engine().startWorkers()).isPresent() || touched) {
            touched = false;
            schedule.active(now);
        }
        if (poll.isOlderThan(UNRESPONSIVE, now)) {
            schedule.failed(now);
            condition.hangs(UNRESPONSIVE);
            if (poll.isOlderThan(ABANDONED, now) && !abandonedPoll.isRunning()) {
                abandonedPoll = poll;
                poll = BackgroundTask.NONE;
            }
        }
    }

    boolean isFailing() {
        return condition.status().state().isFailing();
    }

    /** For how long a poll has been due; negative if none is. */
    long overdue(long now, long idleInterval) {
        return poll.isRunning() ? -1 : schedule.overdue(now, idleInterval);
    }

    BackgroundTask currentPoll() {
        return poll;
    }

    void startPoll(Runnable ended) {
        poll = BackgroundTask.start(runtime, this::poll, ended);
    }

    private void poll() {
        try {
            if (!checked) {
                store.check();
                checked = true;
            }
            Optional<Duration> nextDue = relay.isPresent() ? relay.get().poll() : requireAvailable();
            long now = runtime.now();
            schedule.succeeded(now, nextDue);
            condition.works();
            // Retention follows a poll, while the pool has an open connection anyway.
            retentionDue =
                    now - cleanedAt >= (schedule.wasActiveSince(cleanedAt) ? RETENTION_NANOS : IDLE_RETENTION_NANOS);
        } catch (RuntimeException | Error e) {
            // What comes back after an outage may be another database.
            checked = false;
            retentionDue = false;
            schedule.failed(runtime.now());
            condition.failed(e);
        }
    }

    private Optional<Duration> requireAvailable() {
        if (!store.isAvailable()) {
            throw new OutboxStoreException("The data source has no connection to a writable database.");
        }
        return Optional.empty();
    }

    boolean isRetentionDue() {
        return retentionDue && !retention.isRunning();
    }

    long cleanedAt() {
        return cleanedAt;
    }

    BackgroundTask currentRetention() {
        return retention;
    }

    void startRetention(Consumer<Store> work, Runnable ended) {
        cleanedAt = runtime.now();
        retentionDue = false;
        retention = BackgroundTask.start(runtime, () -> clean(work), ended);
    }

    private void clean(Consumer<Store> work) {
        try {
            work.accept(store);
        } catch (OutboxException e) {
            RelayLog.RETENTION_FAILED
                    .inStore(store.name())
                    .limited(retentionFailures, e.getClass().getName(), e, e.getMessage());
        }
    }

    List<BackgroundTask> chores() {
        return List.of(poll, abandonedPoll, retention);
    }
}
