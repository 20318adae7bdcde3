package org.eeoutbox.jpa.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;

@Tag("default")
@Tag("guard")
class PostgreSqlInboxIT extends InboxContract {

    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.startPooled();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Override
    DataSource dataSource() {
        return postgres.owner();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedStatementAbortsTheTransactionUnlessTheDriverSetsSavepoints(boolean autosave) throws SQLException {
        Schema schema = new Schema(dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        try (Connection connection = postgres.superuser().getConnection()) {
            connection.unwrap(PGConnection.class).setAutosave(autosave ? AutoSave.ALWAYS : AutoSave.NEVER);
            connection.setAutoCommit(false);
            InboxTable table = new InboxTable(new TransactionSql.ByConnection(connection), schema, "billing");
            table.receive(ReceivedEvent.of("1"));
            assertThat(schema.dialect().isAborted(connection)).isFalse();

            assertThatThrownBy(() -> Sql.verbatim(connection).execute("SELECT 1 / 0"))
                    .isInstanceOf(SQLException.class);

            assertThat(schema.dialect().isAborted(without(connection, "\\w+Statement")))
                    .isEqualTo(!autosave);
            assertThat(schema.dialect().isAborted(without(connection, "unwrap")))
                    .isEqualTo(!autosave);
            assertThat(table.stillHas("1")).isEqualTo(autosave);
        }
    }

    /** A wrapper on which the matching methods fail. */
    private static Connection without(Connection connection, String methods) {
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                    if (method.getName().matches(methods)) {
                        throw new SQLException("Not supported: " + method);
                    }
                    return method.invoke(connection, arguments);
                });
    }
}
