package org.eeoutbox.testing.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * One test's database on the application's server. An instance exists only after its own {@code CREATE DATABASE} has succeeded,
 * so it can drop no other.
 */
final class ScratchDatabase implements AutoCloseable {
    private static final String POSTGRES_DENIED = "42501";
    private static final int MYSQL_DENIED = 1044;

    private final ServerLogin server;
    private final String name = "outbox_test_" + UUID.randomUUID().toString().replace("-", "");
    private final ScratchUser user;

    ScratchDatabase(ServerLogin server) throws SQLException {
        this.server = server;
        this.user = new ScratchUser(server, name);
        try (Connection connection = server.connect()) {
            Sql sql = Sql.verbatim(connection);
            try {
                sql.execute("CREATE DATABASE " + name);
            } catch (SQLException e) {
                throw new OutboxConfigurationException(
                        "The test kit cannot create a database for the test on " + server + ". " + fixFor(e)
                                + " The server reports: " + e.getMessage(),
                        e);
            }
        }
    }

    private String fixFor(SQLException failure) {
        if (POSTGRES_DENIED.equals(failure.getSQLState()) || failure.getErrorCode() == MYSQL_DENIED) {
            return server.adviseSeparateUser();
        }
        return "Remove the cause, or name another server in " + server.origin() + ".";
    }

    /** Opens the pool, once it is certain that neither a parameter of the URL nor a proxy leads to another database. */
    Database open() throws SQLException {
        Connection connection = server.connect(server.urlOf(name));
        try {
            Sql sql = Sql.verbatim(connection);
            List<String> reached = sql.strings(server.isPostgres() ? "SELECT current_database()" : "SELECT DATABASE()");
            if (!name.equals(reached.get(0))) {
                throw new OutboxConfigurationException("The URL in " + server.origin() + " leads to the database '"
                        + reached.get(0) + "' instead of the one that the test kit has created. Remove the parameter"
                        + " that selects it, or connect without a proxy.");
            }
            Optional<String> schema = server.currentSchema();
            if (schema.isPresent()) {
                sql.execute("CREATE SCHEMA IF NOT EXISTS " + schema.get());
            }
            // A connection to PostgreSQL cannot leave its database.
            ServerLogin login = server.isPostgres() ? server : user.choose(sql);
            return new Database(connection, login.urlOf(name), login.credentials());
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public void close() throws SQLException {
        // The database goes first, since MySQL does not drop the definer of a view or a trigger.
        try (user) {
            drop();
        }
    }

    private void drop() throws SQLException {
        try (Connection connection = server.connect()) {
            Sql sql = Sql.verbatim(connection);
            if (server.isPostgres()) {
                dropOnPostgres(sql);
            } else {
                // By default, a transaction that the test has left open could block this for a year.
                sql.execute("SET SESSION lock_wait_timeout = 30");
                sql.execute("DROP DATABASE " + name);
            }
        } catch (SQLException | OutboxConfigurationException e) {
            throw new SQLException(
                    "The test kit cannot drop its database " + name + " on " + server + ". Drop it yourself.", e);
        }
    }

    private void dropOnPostgres(Sql sql) throws SQLException {
        try {
            sql.execute("DROP DATABASE " + name + " WITH (FORCE)");
        } catch (SQLException e) {
            if (!POSTGRES_DENIED.equals(e.getSQLState())) {
                throw e;
            }
            // An ordinary user may not force autovacuum out, but a plain DROP ends it.
            sql.strings("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + name
                    + "' AND pg_has_role(usesysid, 'USAGE')");
            sql.execute("DROP DATABASE " + name);
        }
    }
}
