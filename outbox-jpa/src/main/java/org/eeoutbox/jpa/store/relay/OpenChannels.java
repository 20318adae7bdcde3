package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * The channels that a relay has registered. Their rows are gone if the database is recreated, and no statement fails for that
 * reason. So they are checked after a failure, after a claim that has got no shard, and otherwise once a minute. Thread-safe.
 */
final class OpenChannels {

    private static final long PERIOD_NANOS = Duration.ofMinutes(1).toNanos();

    private final Set<String> channels = ConcurrentHashMap.newKeySet();
    private final LongSupplier clock;
    private volatile boolean doubted;
    private volatile long checkedAt;

    OpenChannels(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.checkedAt = nanoClock.getAsLong();
    }

    void registered(Set<String> names) {
        channels.addAll(names);
    }

    Set<String> all() {
        return Set.copyOf(channels);
    }

    void doubt() {
        doubted = true;
    }

    boolean isCheckDue() {
        return !channels.isEmpty() && (doubted || clock.getAsLong() - checkedAt >= PERIOD_NANOS);
    }

    /**
     * Returns this relay's channels that no longer have rows in outbox_shard. If there are any, the next check is due
     * at once.
     */
    Set<String> missing(Sql sql) throws SQLException {
        Set<String> missing = new TreeSet<>(channels);
        sql.strings("SELECT DISTINCT channel FROM outbox_shard").forEach(missing::remove);
        doubted = !missing.isEmpty();
        checkedAt = clock.getAsLong();
        return missing;
    }
}
