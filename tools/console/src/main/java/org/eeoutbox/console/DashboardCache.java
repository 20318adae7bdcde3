package org.eeoutbox.console;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxStoreException;

/** Keeps each store's last overview for the navigation, so that other pages need not query every channel. Thread-safe. */
final class DashboardCache {

    static final Duration MAX_AGE = Duration.ofSeconds(15);

    private record Entry(Dashboard dashboard, long readAt) {}

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final LongSupplier nanoClock;

    DashboardCache(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    Dashboard put(String store, Queries.Channels overview) {
        Dashboard dashboard = Dashboard.of(overview);
        entries.put(store, new Entry(dashboard, nanoClock.getAsLong()));
        return dashboard;
    }

    /** Empty if the overview cannot be read. That page reports the cause, and others must not fail for their navigation. */
    Optional<Dashboard> get(String store, Backend backend) {
        Entry entry = entries.get(store);
        if (entry != null && nanoClock.getAsLong() - entry.readAt < MAX_AGE.toNanos()) {
            // An event's page shows its stall, which is known without a query and so need not be out of date.
            return Optional.of(entry.dashboard.withStalls(backend.relay.stalledConsumers()));
        }
        try {
            return Optional.of(put(store, new Queries(backend).overview()));
        } catch (OutboxStoreException e) {
            return Optional.empty();
        }
    }

    void clear() {
        entries.clear();
    }
}
