package org.eeoutbox.tests;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** The SQL of tests that differs between databases. It is in every test WAR, and independent of the product's dialects. */
@NullMarked
public final class TestDatabase {

    /** The system property that chooses the database: postgresql (the default), mariadb or mysql. */
    public static final String PROPERTY = "outbox.tests.db";

    private TestDatabase() {}

    static String id() {
        return System.getProperty(PROPERTY, "postgresql");
    }

    /** Whether this run is on PostgreSQL. */
    public static boolean isPostgreSql() {
        return id().equals("postgresql");
    }

    /** Removes all rows. */
    public static void empty(DataSource source, String... tables) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            for (String table : tables) {
                // On MySQL, TRUNCATE would start the positions again.
                statement.execute((isPostgreSql() ? "TRUNCATE " : "DELETE FROM ") + table);
            }
        }
    }

    /** A literal to compare with a time column of the outbox; MariaDB and MySQL hold UTC without a zone. */
    public static String literal(Instant time) {
        String text = "'" + time + "'";
        return isPostgreSql() ? text : text.replace("Z", "");
    }

    /** An expression that selects an id column of the outbox as text. */
    public static String uuidText(String column) {
        return id().equals("mysql") ? "BIN_TO_UUID(" + column + ")" : column;
    }

    /** A query for an aggregate's events and parked copies that still await a call. An event is published as soon as it is parked. */
    public static String undelivered(String aggregate) {
        String ours = " WHERE aggregateid = '" + aggregate + "'";
        return "SELECT type FROM outbox_event" + ours + " UNION ALL SELECT type FROM outbox_waiting" + ours;
    }
}
