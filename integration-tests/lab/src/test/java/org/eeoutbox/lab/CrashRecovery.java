package org.eeoutbox.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** What {@link DatabaseServer#crash()} promises. */
final class CrashRecovery {

    private CrashRecovery() {}

    static void assertOnlyCommitsSurvive(DatabaseServer server) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE survivor (n int)");
            statement.execute("INSERT INTO survivor VALUES (1)");
            connection.setAutoCommit(false);
            statement.execute("INSERT INTO survivor VALUES (2)");
            server.crash();
            assertThat(connection.isValid(10)).isFalse();
        }
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT SUM(n) FROM survivor")) {
            row.next();
            assertThat(row.getInt(1)).isEqualTo(1);
        }
    }
}
