package org.eeoutbox.faults;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Makes PostgreSQL reject parked events during the seconds before each kill, while a consumer fails on every event.
 * Parking takes milliseconds, so a kill would otherwise hardly ever meet an event that has failed but is not stored yet.
 */
@NullMarked
record ParkingOutages(DataSource database) {

    private static final Duration LEAD = Duration.ofSeconds(5);

    void install() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE parking_outage (kill_at timestamptz NOT NULL)");
            statement.execute("""
                    CREATE FUNCTION reject_parking() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                      IF EXISTS (SELECT FROM parking_outage
                                 WHERE clock_timestamp() - kill_at BETWEEN interval '-%d s' AND interval '1 s') THEN
                        RAISE disk_full USING MESSAGE = 'injected outage';
                      END IF;
                      RETURN NEW;
                    END $$""".formatted(LEAD.toSeconds()));
            statement.execute("CREATE TRIGGER reject_parking BEFORE INSERT ON outbox_event FOR EACH ROW"
                    + " WHEN (NEW.channel LIKE '%@%') EXECUTE FUNCTION reject_parking()");
        }
    }

    /** Call it when the plan starts. The result tells whether an outage is in progress. */
    BooleanSupplier schedule(Plan plan) throws SQLException {
        long start = System.nanoTime();
        List<Duration> kills = plan.faults().stream()
                .filter(fault -> fault.kind() == Fault.Kind.KILL_NODE)
                .map(Fault::at)
                .toList();
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO parking_outage VALUES (now() + ? * interval '1 millisecond')")) {
            for (Duration kill : kills) {
                insert.setLong(1, kill.toMillis());
                insert.executeUpdate();
            }
        }
        return () -> kills.stream()
                .map(kill -> kill.minusNanos(System.nanoTime() - start))
                .anyMatch(left -> !left.isNegative() && left.compareTo(LEAD) < 0);
    }
}
