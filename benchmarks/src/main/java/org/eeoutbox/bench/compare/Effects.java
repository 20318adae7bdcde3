package org.eeoutbox.bench.compare;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The table into which a consumer inserts one row per event. Rates and checks come from it alone. */
@NullMarked
final class Effects {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 100;

    private final Database database;

    /** Creates the table. It has no unique key on the event, so that a repeated effect is visible. */
    Effects(Database database) throws SQLException {
        this.database = database;
        database.execute("CREATE TABLE effect (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
                + " order_id text NOT NULL, change integer NOT NULL, total numeric NOT NULL,"
                + " at timestamptz NOT NULL DEFAULT clock_timestamp())");
    }

    void clear() throws SQLException {
        database.execute("TRUNCATE effect RESTART IDENTITY");
    }

    long count() throws SQLException {
        return number("SELECT count(*) FROM effect");
    }

    /** Waits for at least so many rows. Throws if their number stops growing. */
    void await(long rows) throws SQLException, InterruptedException {
        // The highest id is cheap to poll, but includes rolled-back calls.
        await("SELECT coalesce(max(id), 0) FROM effect", rows);
        await("SELECT count(*) FROM effect", rows);
    }

    /** Waits until a query counts nothing, such as the events that a contender has not marked as delivered. */
    void awaitNone(String count) throws SQLException, InterruptedException {
        await("SELECT -(" + count + ")", 0);
    }

    private void await(String query, long target) throws SQLException, InterruptedException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            long highest = Long.MIN_VALUE;
            long deadline = 0;
            while (true) {
                long value;
                try (ResultSet row = statement.executeQuery(query)) {
                    row.next();
                    value = row.getLong(1);
                }
                if (value >= target) {
                    return;
                }
                if (value > highest) {
                    highest = value;
                    deadline = System.nanoTime() + TIMEOUT.toNanos();
                } else if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("No progress in %s for %d s: '%s' is %d and should reach %d."
                            .formatted(database.name(), TIMEOUT.toSeconds(), query, value, target));
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** Throws unless each event took effect once and, if {@code ordered}, in its aggregate's order. */
    void verify(int events, boolean ordered) throws SQLException {
        long rows = count();
        long distinct = number("SELECT count(*) FROM (SELECT DISTINCT order_id, change FROM effect) e");
        if (rows != events || distinct != events) {
            throw new IllegalStateException("Of %d events in %s, %d took effect, with %d repeats."
                    .formatted(events, database.name(), distinct, rows - distinct));
        }
        long late = number("SELECT count(*) FROM (SELECT change < lag(change) OVER (PARTITION BY order_id ORDER BY id)"
                + " AS late FROM effect) e WHERE late");
        if (ordered && late > 0) {
            throw new IllegalStateException(
                    late + " events in " + database.name() + " took effect after a later one of their aggregate.");
        }
    }

    /** Rows per second from the first to the last, by the database's clock. */
    double perSecond() throws SQLException {
        return Double.parseDouble(
                database.text("SELECT (count(*) - 1) / extract(epoch FROM max(at) - min(at)) FROM effect"));
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(database.text(query));
    }
}
