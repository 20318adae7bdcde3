package org.eeoutbox.jpa;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;

/** One test class's database on a MariaDB or MySQL server that all tests of the JVM share. */
public abstract class InnoDbServer implements AutoCloseable {

    private static final AtomicInteger DATABASES = new AtomicInteger();

    private final String database = "test" + DATABASES.incrementAndGet();
    private final Set<String> roles = new HashSet<>();

    /** Unpooled. Users other than root have no password. */
    abstract DataSource connect(String database, String user);

    abstract String setDefaultRole(String role, String account);

    final void create() {
        execute(connect("", "root"), "CREATE DATABASE " + database);
    }

    /** An unpooled data source with all privileges. */
    public DataSource dataSource() {
        return connect(database, "root");
    }

    /** Connects as a user who has one role of roles.sql and nothing else. The tables must exist. */
    public synchronized DataSource as(String role) {
        String user = database + role;
        String account = user + "@localhost";
        if (roles.add(role)) {
            execute(dataSource(), script().split(";\n", 0));
            execute(
                    dataSource(),
                    "CREATE USER " + account,
                    "GRANT " + role + " TO " + account,
                    setDefaultRole(role, account));
        }
        return connect(database, user);
    }

    private String script() {
        String folder = new Schema(dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT)
                .dialect()
                .name();
        try (InputStream in = Schema.class.getResourceAsStream("/META-INF/outbox/ddl/" + folder + "/roles.sql")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^--.*", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Drops the database. */
    @Override
    public void close() {
        execute(dataSource(), "DROP DATABASE " + database);
    }

    static void execute(DataSource source, String... statements) {
        try (Connection connection = source.getConnection()) {
            for (String statement : statements) {
                Sql.verbatim(connection).execute(statement);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
