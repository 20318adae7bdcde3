package org.eeoutbox.faults;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.faults.Misbehaviour.Kind;
import org.eeoutbox.faults.Script.Incident;
import org.jspecify.annotations.NullMarked;

/**
 * Makes PostgreSQL reject parked events before each kill, while a consumer fails on every event. Parking takes
 * milliseconds, so a kill would otherwise hardly ever meet an event that has failed but is not stored yet.
 */
@NullMarked
final class ParkingOutages {

    /** Other faults may keep all events from the consumers. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

    /** Enough for each node to have some. */
    private static final int FAILED_EVENTS = 10;

    /** The longest slow call, and an offset commit. */
    private static final Duration ACK_TIME = Duration.ofSeconds(4);

    private ParkingOutages() {}

    static void install(DataSource database) throws SQLException {
        execute(database, "CREATE TABLE parking_outage (ends_at timestamptz NOT NULL)");
        execute(database, """
                CREATE FUNCTION reject_parking() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                  IF EXISTS (SELECT FROM parking_outage WHERE clock_timestamp() < ends_at) THEN
                    RAISE disk_full USING MESSAGE = 'injected outage';
                  END IF;
                  RETURN NEW;
                END $$""");
        execute(
                database,
                "CREATE TRIGGER reject_parking BEFORE INSERT ON outbox_event FOR EACH ROW"
                        + " WHEN (NEW.channel LIKE '%@%') EXECUTE FUNCTION reject_parking()");
    }

    /**
     * Runs the kill once a premature ack would have reached the broker: events have failed, and no earlier hung call
     * holds back their acks.
     */
    static void killDuringOutage(DataSource database, Script script, Runnable kill) throws InterruptedException {
        long seconds = LONGEST_WAIT.plus(ACK_TIME).toSeconds() + 1;
        if (!tryTo(database, "INSERT INTO parking_outage VALUES (now() + interval '" + seconds + " s')")) {
            kill.run();
            return;
        }
        script.startOutage();
        try {
            awaitFailures(script);
            Thread.sleep(ACK_TIME.toMillis());
            kill.run();
        } finally {
            script.endOutage();
            tryTo(database, "DELETE FROM parking_outage");
        }
    }

    private static void awaitFailures(Script script) throws InterruptedException {
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        while (script.failedInOutage() < FAILED_EVENTS && System.nanoTime() - deadline < 0) {
            Thread.sleep(100);
        }
        List<Incident> hung = script.unresolved().stream()
                .filter(incident -> incident.kind() == Kind.HANG)
                .toList();
        while (!hung.stream().allMatch(Incident::isResolved) && System.nanoTime() - deadline < 0) {
            Thread.sleep(100);
        }
    }

    /** Another fault may have made the database unavailable. An outage also ends by itself. */
    private static boolean tryTo(DataSource database, String sql) {
        try {
            execute(database, sql);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
