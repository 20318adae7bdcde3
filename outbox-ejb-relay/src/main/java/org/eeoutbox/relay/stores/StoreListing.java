package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.RelayLog;

/** Reads the application's list of stores in the background, since its bean may be slow or hang. Thread-safe. */
final class StoreListing {

    private static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();

    /** Bounds the readings that {@link #hurry} causes. */
    private static final long MIN_PERIOD_NANOS = Duration.ofMillis(100).toNanos();

    private static final Duration SLOW = Duration.ofSeconds(30);

    private final Supplier<List<Store>> source;
    private final StoreRuntime runtime;
    private volatile List<Store> stores = List.of();
    private volatile BackgroundTask reading = BackgroundTask.NONE;
    private volatile boolean hurried;
    private long readAt;
    private boolean warned;

    StoreListing(Supplier<List<Store>> source, StoreRuntime runtime) {
        this.source = source;
        this.runtime = runtime;
        this.readAt = runtime.now() - PERIOD_NANOS;
    }

    /** As last read. */
    List<Store> stores() {
        return stores;
    }

    BackgroundTask chore() {
        return reading;
    }

    /** There seems to be a store that the last reading did not have. */
    void hurry() {
        hurried = true;
    }

    /** Starts a reading if one is due. For one thread only. */
    void supervise(long now, Runnable read) {
        if (reading.isOlderThan(SLOW, now) && !warned) {
            warned = true;
            RelayLog.STORE_LIST_HANGS.log(SLOW);
        } else if (!reading.isRunning() && now - readAt >= (hurried ? MIN_PERIOD_NANOS : PERIOD_NANOS)) {
            hurried = false;
            warned = false;
            readAt = now;
            reading = BackgroundTask.start(runtime, () -> stores = source.get(), read);
        }
    }
}
