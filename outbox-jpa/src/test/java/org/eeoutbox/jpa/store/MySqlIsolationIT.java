package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.eeoutbox.jpa.MySqlServer;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@Tag("guard")
class MySqlIsolationIT extends InnoDbIsolationContract {

    @BeforeAll
    static void start() throws SQLException {
        use(MySqlServer.start());
    }

    @Test
    void aConnectionGoesBackToItsPoolAsItCame() throws SQLException {
        String settings = "SELECT CONCAT_WS(' ', @@wait_timeout, @@net_write_timeout, @@eq_range_index_dive_limit)";
        try (Connection connection = connection()) {
            execute(connection, "SET wait_timeout = 77, net_write_timeout = 78, eq_range_index_dive_limit = 79");
            LocalTransaction transaction = new LocalTransaction(schema.context().on(connection));

            transaction.begin(Duration.ofMillis(29_500));
            assertThat(text(connection, settings)).isEqualTo("30 30 0");
            transaction.end(true);

            assertThat(text(connection, settings)).isEqualTo("77 78 79");
            assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_REPEATABLE_READ);
        }
    }
}
