package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Within a JTA transaction, a connection of Open Liberty reports auto-commit. It never lets that be turned on, and whether it
 * lets it be turned off depends on the data source and on other open handles.
 */
class CreationInJtaTransactionTest {

    private Connection connection;
    private Scripts scripts;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection("jdbc:h2:mem:");
        scripts = new Scripts(Dialect.of(connection), TableNames.DEFAULT);
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void missingTablesAreCreated(boolean mayTurnOff) throws SQLException {
        assertThat(migrations(mayTurnOff).createAtStartup("")).isEmpty();
        assertThat(scripts.installed(connection)).isEqualTo(scripts.latest());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outdatedTablesAreRefusedAndNotMigrated(boolean mayTurnOff) throws SQLException {
        for (int version = 1; version <= 4; version++) {
            for (String statement : scripts.statements(version)) {
                Sql.verbatim(connection).execute(statement);
            }
        }
        assertThat(migrations(mayTurnOff).createAtStartup(""))
                .get()
                .asString()
                .contains("outboxctl schema migrate", "inside a transaction");
        assertThat(scripts.installed(connection)).isEqualTo(4);
    }

    private Migrations migrations(boolean mayTurnOff) throws SQLException {
        Connection enlisted = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("setAutoCommit")) {
                        return method.invoke(connection, arguments);
                    }
                    if ((boolean) arguments[0] || !mayTurnOff) {
                        throw new SQLException("setAutoCommit is not allowed during a global transaction");
                    }
                    return null;
                });
        return new Migrations(enlisted, Dialect.of(connection), TableNames.DEFAULT);
    }
}
