package org.eeoutbox.jpa;

import static org.eeoutbox.jpa.DatabaseServer.execute;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/** One test class's database on a MariaDB or MySQL server that all tests of the JVM share. */
public abstract class InnoDbServer implements DatabaseServer {

    private static final AtomicInteger DATABASES = new AtomicInteger();

    private final String database = "test" + DATABASES.incrementAndGet();
    private final String owner = database + "owner";
    private final Set<String> users = new HashSet<>();

    /** Unpooled. Users other than root have no password. A read timeout of zero is none. */
    abstract DataSource connect(String database, String user, Duration readTimeout);

    abstract String setDefaultRole(String role, String account);

    final void create() {
        String account = owner + "@localhost";
        execute(
                connect("", "root", Duration.ZERO),
                "CREATE DATABASE " + database,
                "CREATE USER " + account,
                "GRANT ALL ON " + database + ".* TO " + account,
                // Tests watch other users' sessions through the owner's connections.
                "GRANT PROCESS ON *.* TO " + account);
    }

    /** The same as {@link #superuser}. */
    public DataSource dataSource() {
        return superuser();
    }

    @Override
    public DataSource superuser() {
        return connect(database, "root", Duration.ZERO);
    }

    @Override
    public DataSource owner(Duration readTimeout) {
        return connect(database, owner, readTimeout);
    }

    /** A session of MariaDB has one active role, so the user's own role combines the given ones. */
    @Override
    public synchronized DataSource as(Duration readTimeout, String... roles) {
        String user = database + String.join("", roles).replaceAll("outbox(_...)[a-z]*", "$1");
        if (users.isEmpty()) {
            grantRoles();
        }
        if (users.add(user)) {
            String account = user + "@localhost";
            String combined = user + "_r";
            execute(superuser(), "CREATE USER " + account, "CREATE ROLE " + combined);
            for (String role : roles) {
                execute(superuser(), "GRANT " + role + " TO " + combined);
            }
            execute(superuser(), "GRANT " + combined + " TO " + account, setDefaultRole(combined, account));
        }
        return connect(database, user, readTimeout);
    }

    /** Runs roles.sql, which grants only what the tables' present schema version has. */
    public void grantRoles() {
        execute(
                superuser(),
                DatabaseServer.roles(superuser())
                        .replaceAll("(?m)^--.*", "")
                        .strip()
                        .split(";\n", 0));
    }

    /** The grants stay. Prefer this to a new database for each test, because MariaDB's grants get slower with their number. */
    @Override
    public void reset() {
        execute(connect("", "root", Duration.ZERO), "DROP DATABASE " + database, "CREATE DATABASE " + database);
    }

    /** Drops the database. */
    @Override
    public void close() {
        execute(superuser(), "DROP DATABASE " + database);
    }
}
