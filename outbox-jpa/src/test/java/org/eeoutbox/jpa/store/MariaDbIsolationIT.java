package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.eeoutbox.jpa.MariaDbServer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class MariaDbIsolationIT extends InnoDbIsolationContract {

    @BeforeAll
    static void start() throws SQLException {
        use(MariaDbServer.start());
    }

    @Test
    void aConnectionGoesBackToItsPoolAsItCame() throws SQLException {
        try (Connection connection = connection()) {
            execute(connection, "SET idle_transaction_timeout = 77");
            Dialect dialect = schema.dialect();
            dialect.begin(connection, Duration.ofMillis(1500));
            connection.setAutoCommit(false);
            assertThat(text(connection, "SELECT @@idle_transaction_timeout")).isEqualTo("2");
            assertThat(text(connection, "SELECT @@idle_readonly_transaction_timeout"))
                    .isEqualTo("2");
            connection.commit();
            connection.setAutoCommit(true);
            dialect.end(connection);
            assertThat(text(connection, "SELECT @@idle_transaction_timeout")).isEqualTo("77");
            assertThat(text(connection, "SELECT @@idle_readonly_transaction_timeout"))
                    .isEqualTo("0");
            assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_REPEATABLE_READ);
        }
    }

    @Test
    void writersThatTheirSnapshotWouldRollBackAreWarnedOf() throws SQLException {
        try (Connection connection = connection()) {
            Dialect dialect = schema.dialect();
            assertThat(dialect.advice(connection)).isEmpty();
            execute(connection, "SET innodb_snapshot_isolation = ON");
            assertThat(dialect.advice(connection))
                    .hasValueSatisfying(advice -> assertThat(advice).contains("READ COMMITTED"));
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            assertThat(dialect.advice(connection)).isEmpty();
        }
    }
}
