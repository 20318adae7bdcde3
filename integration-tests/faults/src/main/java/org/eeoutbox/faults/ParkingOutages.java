package org.eeoutbox.faults;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Makes PostgreSQL reject parked events during the seconds before each kill. Parking takes milliseconds, so a kill
 * would otherwise hardly ever meet an event that has failed but is not stored yet.
 */
@NullMarked
record ParkingOutages(DataSource database) {

    void install() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE parking_outage (kill_at timestamptz NOT NULL)");
            statement.execute("""
                    CREATE FUNCTION reject_parking() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                      IF EXISTS (SELECT FROM parking_outage
                                 WHERE clock_timestamp() - kill_at BETWEEN interval '-5 s' AND interval '1 s') THEN
                        RAISE disk_full USING MESSAGE = 'injected outage';
                      END IF;
                      RETURN NEW;
                    END $$""");
            statement.execute("CREATE TRIGGER reject_parking BEFORE INSERT ON outbox_event FOR EACH ROW"
                    + " WHEN (NEW.channel LIKE '%@%') EXECUTE FUNCTION reject_parking()");
        }
    }

    /** Call it when the plan starts. */
    void schedule(Plan plan) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO parking_outage VALUES (now() + ? * interval '1 millisecond')")) {
            for (Fault fault : plan.faults()) {
                if (fault.kind() == Fault.Kind.KILL_NODE) {
                    insert.setLong(1, fault.at().toMillis());
                    insert.executeUpdate();
                }
            }
        }
    }
}
