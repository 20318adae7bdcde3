package org.eeoutbox.examples.migrations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/** Runs the scripts in outbox-jpa's jar. A separate history table keeps their versions apart from the application's. */
public final class OutboxFlyway {

    private OutboxFlyway() {}

    /**
     * Creates or upgrades the tables, and grants the outbox's roles their privileges. Run your own migrations first: by
     * default, Flyway starts only on an empty schema.
     *
     * @param dataSource connects as the owner of the schema
     * @param database postgresql, mariadb, mysql or h2
     * @param baseline the version that was installed without Flyway (see {@code outboxctl schema status}), or 0
     */
    public static void migrate(DataSource dataSource, String database, int baseline) {
        migrateTables(dataSource, database, baseline);
        // H2 has no roles.
        if (!database.equals("h2")) {
            grantRoles(dataSource, database);
        }
    }

    /** Like {@link #migrate}, for a database without the roles. */
    public static void migrateTables(DataSource dataSource, String database, int baseline) {
        Flyway.configure()
                .dataSource(dataSource)
                .locations("classpath:META-INF/outbox/ddl/" + database)
                .failOnMissingLocations(true)
                .sqlMigrationPrefix("v")
                .table("flyway_outbox_history")
                .baselineOnMigrate(true)
                .baselineVersion(Integer.toString(baseline))
                .load()
                .migrate();
    }

    /** Flyway does not pick up a script with this name. It can be repeated, and a new version's tables need it again. */
    private static void grantRoles(DataSource dataSource, String database) {
        String path = "/META-INF/outbox/ddl/" + database + "/roles.sql";
        try (InputStream in = requireNonNull(OutboxFlyway.class.getResourceAsStream(path), path);
                Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            String script = new String(in.readAllBytes(), UTF_8)
                    .replaceAll("(?m)^--.*", "")
                    .strip();
            // PostgreSQL's script has semicolons within statements, and the other drivers take one statement at a time.
            for (String sql : database.equals("postgresql") ? new String[] {script} : script.split(";", 0)) {
                statement.execute(sql);
            }
        } catch (IOException | SQLException e) {
            throw new IllegalStateException("Cannot run " + path, e);
        }
    }
}
