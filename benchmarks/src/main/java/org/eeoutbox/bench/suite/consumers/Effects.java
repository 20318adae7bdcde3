package org.eeoutbox.bench.suite.consumers;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.bench.contenders.Database;
import org.jspecify.annotations.NullMarked;

/** The table into which a consumer inserts one row per event. Rates and checks come from it alone. */
@NullMarked
final class Effects {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 100;
    private static final String STAMP_AT_COMMIT = """
            CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              UPDATE effect SET at = clock_timestamp() WHERE id = NEW.id;
              RETURN NULL;
            END $$;
            CREATE CONSTRAINT TRIGGER stamp AFTER INSERT ON effect INITIALLY DEFERRED
              FOR EACH ROW EXECUTE FUNCTION stamp()""";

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

    /** The mean number of rows that one transaction has inserted. */
    double perTransaction() throws SQLException {
        return (double) count() / number("SELECT count(DISTINCT xmin::text) FROM effect");
    }

    /** While on, a row gets the time at which its transaction begins to commit, instead of that of its insertion. */
    void stampAtCommit(boolean on) throws SQLException {
        database.execute(on ? STAMP_AT_COMMIT : "DROP FUNCTION stamp CASCADE");
    }

    /** The rows' times in microseconds since 1970, in the order of their {@code change}. */
    List<Long> microsByChange() throws SQLException {
        String all = database.text(
                "SELECT string_agg((extract(epoch FROM at) * 1000000)::bigint::text, ',' ORDER BY change) FROM effect");
        return Stream.of(all.split(",", -1)).map(Long::valueOf).toList();
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(database.text(query));
    }
}
