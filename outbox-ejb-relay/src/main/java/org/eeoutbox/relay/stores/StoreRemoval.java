package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.spi.Backlog.Standing;

/** Stops the relay of a store that is no longer listed, and logs once what it leaves behind. Thread-safe. */
final class StoreRemoval {

    /** Beyond the grace: for the last settlement, and then for the count. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final SupervisedStore store;
    private final StoreRuntime runtime;
    private final AtomicBoolean reported = new AtomicBoolean();
    private volatile BackgroundTask chore = BackgroundTask.NONE;

    StoreRemoval(SupervisedStore store, StoreRuntime runtime) {
        this.store = store;
        this.runtime = runtime;
    }

    SupervisedStore store() {
        return store;
    }

    BackgroundTask chore() {
        return chore;
    }

    /** Starts the removal, or gives up on one that hangs. Returns whether it is over. */
    boolean supervise(long now) {
        if (chore.isOlderThan(runtime.stopGrace().plus(TIMEOUT), now)) {
            report(RelayLog.STORE_REMOVED_UNREAD, name(), "its database does not respond");
            chore.interrupt();
        } else if (!chore.isRunning() && !reported.get()) {
            chore = BackgroundTask.start(runtime, this::remove, () -> {});
        }
        return reported.get();
    }

    private void remove() {
        try {
            store.relay().ifPresent(relay -> relay.remove(store.store(), runtime.stopGrace()));
            BackgroundTask.stop(store.chores());
            store.relay()
                    .map(StoreRelay::unpublished)
                    .ifPresentOrElse(
                            this::report, () -> report(RelayLog.STORE_REMOVED, name(), "This node does not relay."));
        } catch (RuntimeException | Error e) {
            report(RelayLog.STORE_REMOVED_UNREAD, name(), FailureText.withRootCause(e));
        }
    }

    private void report(Standing left) {
        long all = left.pending() + left.waiting() + left.quarantined();
        if (all == 0) {
            report(RelayLog.STORE_REMOVED, name(), "It has no unpublished events.");
        } else {
            report(RelayLog.STORE_REMOVED_WITH_EVENTS, name(), all, left.pending(), left.waiting(), left.quarantined());
        }
    }

    private void report(RelayLog message, Object... parts) {
        if (reported.compareAndSet(false, true)) {
            message.log(parts);
        }
    }

    private String name() {
        return store.store().name();
    }
}
