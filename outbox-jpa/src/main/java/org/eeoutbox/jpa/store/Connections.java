package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.LongSupplier;
import javax.sql.DataSource;

/**
 * Where the relay's transactions have their connections from. A pool that hands them out in turn gives each claim another
 * process of the database, whose memory the processor has forgotten: the first statement then takes three times as long.
 * So a thread that claims again and again may keep its connection between them, unless the pool has none to spare. Safe
 * for use by several threads unless it keeps one.
 */
public final class Connections {

    /** Whoever gets a connection later than this has waited for others, or for a new one. */
    private static final long SCARCE_NANOS = 10_000_000;

    /** Busy processors let a thread wait as long now and then, so this is not for long. */
    private static final long MODEST_NANOS = 1_000_000_000;

    private final DataSource pool;
    private final boolean keeps;
    private final LongSupplier clock;
    private Connection kept;
    private long keepsFrom;

    /**
     * Takes none yet.
     *
     * @param keeps whether it may keep one, for a single thread
     * @param clock nanoseconds
     */
    public Connections(DataSource pool, boolean keeps, LongSupplier clock) {
        this.pool = pool;
        this.keeps = keeps;
        this.clock = clock;
        this.keepsFrom = clock.getAsLong();
    }

    /** The same pool, for a thread that may keep a connection. */
    public Connections forOneThread() {
        return new Connections(pool, true, clock);
    }

    public DataSource pool() {
        return pool;
    }

    Connection take() throws SQLException {
        Connection last = kept;
        if (last != null) {
            kept = null;
            return last;
        }
        if (!keeps) {
            return pool.getConnection();
        }
        long asked = clock.getAsLong();
        Connection fresh = pool.getConnection();
        long now = clock.getAsLong();
        if (now - asked > SCARCE_NANOS) {
            keepsFrom = now + MODEST_NANOS;
        }
        return fresh;
    }

    /** After a transaction that went well. */
    void giveBack(Connection connection) throws SQLException {
        if (keeps && clock.getAsLong() - keepsFrom >= 0) {
            kept = connection;
        } else {
            connection.close();
        }
    }

    /** Keeps nothing any more. */
    public void rest() {
        Connection last = kept;
        kept = null;
        if (last != null) {
            try {
                last.close();
            } catch (SQLException | RuntimeException e) {
                // The pool has lost it, and nothing depends on it any more.
            }
        }
    }
}
