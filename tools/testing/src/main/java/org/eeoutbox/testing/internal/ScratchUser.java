package org.eeoutbox.testing.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a test's login on MySQL and MariaDB. There any statement can name another database, so only privileges can protect it.
 * If the given login reaches other databases, the test gets a temporary user who does not.
 */
final class ScratchUser implements AutoCloseable {
    private static final Set<String> SYSTEM_DATABASES = Set.of("mysql", "sys");
    private static final int LONGEST_NAME = 32;

    private final ServerLogin given;
    private final String database;
    private @Nullable String account;

    ScratchUser(ServerLogin given, String database) {
        this.given = given;
        this.database = database;
    }

    /** Returns the login for the test. {@code sql} is connected with the given one. */
    ServerLogin choose(Sql sql) throws SQLException {
        List<String> visible = visibleDatabases(sql);
        List<String> exposed = withoutSystem(visible);
        if (visible.isEmpty()) {
            return given;
        }
        ServerLogin temporary;
        List<String> openToAll;
        try {
            temporary = create(sql);
            try (Connection connection = temporary.connect()) {
                openToAll = withoutSystem(visibleDatabases(Sql.verbatim(connection)));
            }
        } catch (SQLException | OutboxConfigurationException e) {
            // An embedded server often checks no privileges, but has no other database either.
            if (!exposed.isEmpty()) {
                throw new OutboxConfigurationException(
                        "The user in " + given.origin() + " can reach the databases " + exposed + " on " + given
                                + ", so a migration or a test could change them. " + given.adviseSeparateUser()
                                + " The kit could not create such a user itself: " + e.getMessage());
            }
            return given;
        }
        if (!openToAll.isEmpty()) {
            throw new OutboxConfigurationException(
                    "Every user of " + given + " can reach the databases " + openToAll + ", so a migration or a test"
                            + " could change them. Revoke that from PUBLIC, the anonymous user or the mandatory role, or name"
                            + " another server in " + given.origin() + ".");
        }
        return temporary;
    }

    /** The catalog shows a user what it has any privilege on. A new MariaDB has an empty database "test" for everybody. */
    private List<String> visibleDatabases(Sql sql) throws SQLException {
        String query = "SELECT DISTINCT table_schema FROM information_schema.tables"
                + " UNION SELECT schema_name FROM information_schema.schemata WHERE schema_name <> 'test'";
        return sql.strings(query).stream()
                .filter(name -> !name.matches("outbox_test_.*|information_schema|performance_schema"))
                .sorted()
                .toList();
    }

    private static List<String> withoutSystem(List<String> databases) {
        return databases.stream()
                .filter(name -> !SYSTEM_DATABASES.contains(name))
                .toList();
    }

    private ServerLogin create(Sql sql) throws SQLException {
        String user = database.substring(0, LONGEST_NAME);
        // The prefix satisfies password policies.
        String password = "AAAAaaaa1111!!!!" + UUID.randomUUID();
        // With the host '%', an anonymous user of localhost would take precedence.
        String host =
                sql.strings("SELECT QUOTE(SUBSTRING_INDEX(USER(), '@', -1))").get(0);
        String created = "'" + user + "'@" + host;
        sql.execute("CREATE USER " + created + " IDENTIFIED BY '" + password + "'");
        account = created;

        boolean literal = sql.exists("SHOW VARIABLES WHERE variable_name = 'partial_revokes' AND value = 'ON'");
        String pattern = literal ? database : database.replace("_", "\\_");
        sql.execute("GRANT ALL ON `" + pattern + "`.* TO " + created + " WITH GRANT OPTION");
        // Migrations such as roles.sql create roles, for which MariaDB has no privilege of its own.
        if (!passOn(sql, "CREATE ROLE")) {
            passOn(sql, "CREATE USER");
        }
        return given.as(user, password, database);
    }

    /** Grants a global privilege, and returns false if the server does not know it or the given login cannot grant it. */
    private boolean passOn(Sql sql, String privilege) throws SQLException {
        try {
            sql.execute("GRANT " + privilege + " ON *.* TO " + account);
            return true;
        } catch (SQLException e) {
            if (!SqlErrors.isDenied(e) && !"28000".equals(e.getSQLState())) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public void close() throws SQLException {
        if (account == null) {
            return;
        }
        try (Connection connection = given.connect()) {
            Sql.verbatim(connection).execute("DROP USER " + account);
        } catch (SQLException | OutboxConfigurationException e) {
            throw new SQLException(
                    "The test kit cannot drop its user " + account + " on " + given + ". Drop it yourself.", e);
        }
    }
}
