package org.eeoutbox.tests.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * Fills a test application's database with what a release stored; see compatibility/data. The test kit's
 * {@code outbox.schema=create} then migrates the tables, before anything is delivered.
 */
final class ReleasedTables {

    static final int NEWEST_VERSION = 11;

    private static final Path JPA = Path.of("../../../outbox-jpa/src");

    private ReleasedTables() {}

    static void restore(int schemaVersion, String... dumps) throws IOException, NamingException, SQLException {
        StringBuilder script = new StringBuilder(scripts(1, schemaVersion));
        for (String dump : dumps) {
            script.append(Files.readString(JPA.resolve("test/resources/released/" + dump)));
        }
        execute(script.toString());
    }

    /** Migrates restored tables with the SQL scripts, for an application that only validates them. */
    static void migrateFrom(int schemaVersion) throws IOException, NamingException, SQLException {
        execute(scripts(schemaVersion + 1, NEWEST_VERSION));
    }

    private static String scripts(int first, int last) throws IOException {
        StringBuilder script = new StringBuilder();
        for (int version = first; version <= last; version++) {
            script.append(Files.readString(JPA.resolve("main/resources/META-INF/outbox/ddl/h2/v" + version + ".sql")));
        }
        return script.toString();
    }

    private static void execute(String script) throws NamingException, SQLException {
        try (Connection connection = InitialContext.<DataSource>doLookup("java:app/jdbc/shop")
                        .getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(script);
        }
    }
}
