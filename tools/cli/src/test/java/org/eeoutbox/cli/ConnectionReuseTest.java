package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("smoke")
class ConnectionReuseTest {

    @Test
    void aCommandOfManyTransactionsLogsInOnceAndLeavesNoSession() throws SQLException {
        try (FailedOrder outbox = new FailedOrder()) {
            String url = outbox.environment.get("OUTBOX_URL");
            outbox.sql.update("CREATE TABLE login (n int)");
            outbox.environment.put("OUTBOX_URL", url + ";INIT=INSERT INTO login VALUES (1)");

            outbox.change("erase orders order 548 --include-unpublished", 0);

            assertThat(outbox.sql.strings("SELECT COUNT(*) FROM login")).containsExactly("1");
            assertThat(outbox.sql.strings("SELECT COUNT(*) FROM information_schema.sessions"))
                    .containsExactly("1");
        }
    }

    @Test
    void aConnectionIsNotSharedOrReusedInsideATransaction() throws SQLException {
        try (ReusingDataSource source = new ReusingDataSource(database(), () -> 0)) {
            String first;
            try (Connection outer = source.getConnection()) {
                first = session(outer);
                try (Connection inner = source.getConnection()) {
                    assertThat(session(inner)).isNotEqualTo(first);
                    inner.setAutoCommit(false);
                }
            }
            try (Connection next = source.getConnection()) {
                assertThat(session(next)).isEqualTo(first);
            }
        }
    }

    @Test
    void aConnectionThatHasEndedDuringAWaitIsReplaced() throws SQLException {
        JdbcDataSource database = database();
        long[] nanos = {0};
        try (Connection administrator = database.getConnection();
                ReusingDataSource source = new ReusingDataSource(database, () -> nanos[0])) {
            String first;
            try (Connection connection = source.getConnection()) {
                first = session(connection);
            }
            Sql.verbatim(administrator).strings("SELECT ABORT_SESSION(" + first + ")");
            nanos[0] = ReusingDataSource.CHECKED_AFTER.toNanos();

            try (Connection connection = source.getConnection()) {
                assertThat(session(connection)).isNotEqualTo(first);
            }
        }
    }

    private static JdbcDataSource database() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + UUID.randomUUID());
        return database;
    }

    private static String session(Connection connection) throws SQLException {
        return Sql.verbatim(connection).strings("SELECT SESSION_ID()").get(0);
    }
}
