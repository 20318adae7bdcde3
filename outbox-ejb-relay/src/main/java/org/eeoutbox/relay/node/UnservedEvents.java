package org.eeoutbox.relay.node;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.jspecify.annotations.Nullable;

/** Has each store checked for overdue events of channels that no relay has, and adds them up for the gauge. Thread-safe. */
final class UnservedEvents {
    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    private final @Nullable Stores stores;
    private final Set<String> served;
    private final Duration validity;
    private final LongSupplier clock;
    private final Map<Store, Long> counts = new ConcurrentHashMap<>();
    private volatile long dueAt;

    UnservedEvents(@Nullable Stores stores, Set<String> served, Duration heartbeat, LongSupplier nanoClock) {
        this.stores = stores;
        this.served = served;
        this.validity = Liveness.servedValidity(heartbeat);
        this.clock = nanoClock;
        this.dueAt = nanoClock.getAsLong();
    }

    /** Checks the default store. Blocks while the database does. */
    void checkIfDue() {
        long now = clock.getAsLong();
        if (stores != null && now - dueAt >= 0) {
            dueAt = now + Liveness.SERVED_RENEWAL.toNanos();
            Set<Store> current = new HashSet<>(stores.listed());
            current.add(stores.defaultStore());
            counts.keySet().retainAll(current);
            check(stores.defaultStore(), validity);
        }
    }

    /** Checks a listed store before its retention runs, while it has an open connection. */
    void checkListed(Store store) {
        check(store, Liveness.CONSUMER_VALIDITY);
    }

    private void check(Store store, Duration validFor) {
        try {
            counts.put(store, store.checkUnserved(served, validFor));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not check for events of other channels.", e);
        }
    }

    double total() {
        return counts.values().stream().mapToDouble(Long::doubleValue).sum();
    }
}
