package org.eeoutbox.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

public class DatabaseTest {
    private static final AtomicInteger READS = new AtomicInteger();

    /** Stands for a row whose commit H2's cache of results has missed, which takes a race. */
    public static int current(int unused) {
        return READS.incrementAndGet();
    }

    @Test
    void aPolledQueryIsNotAnsweredFromACache() throws SQLException {
        try (Database database = Database.inMemory();
                Connection connection = database.source().getConnection()) {
            database.execute("CREATE TABLE polled AS SELECT 1 AS id");
            database.execute("CREATE ALIAS current_value DETERMINISTIC FOR '"
                    + getClass().getName() + ".current'");

            int first = poll(connection);

            assertThat(poll(connection)).isGreaterThan(first);
        }
    }

    private static int poll(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT current_value(id) FROM polled");
                ResultSet row = query.executeQuery()) {
            row.next();
            return row.getInt(1);
        }
    }
}
