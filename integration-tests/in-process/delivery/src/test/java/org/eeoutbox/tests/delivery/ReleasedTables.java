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

/** Fills a test application's database with what a release stored; see compatibility/data. */
final class ReleasedTables {

    private static final Path JPA = Path.of("../../../outbox-jpa/src");

    private ReleasedTables() {}

    static void restore(int schemaVersion, String... dumps) throws IOException, NamingException, SQLException {
        StringBuilder script = new StringBuilder();
        for (int version = 1; version <= schemaVersion; version++) {
            script.append(Files.readString(JPA.resolve("main/resources/META-INF/outbox/ddl/h2/v" + version + ".sql")));
        }
        for (String dump : dumps) {
            script.append(Files.readString(JPA.resolve("test/resources/released/" + dump)));
        }
        try (Connection connection = InitialContext.<DataSource>doLookup("java:app/jdbc/shop")
                        .getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(script.toString());
        }
    }
}
