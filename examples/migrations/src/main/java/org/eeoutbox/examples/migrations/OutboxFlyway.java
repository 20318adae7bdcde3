package org.eeoutbox.examples.migrations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** Runs the scripts in outbox-jpa's jar. A separate history table keeps their versions apart from the application's. */
public final class OutboxFlyway {

    private OutboxFlyway() {}

    /**
     * Creates or upgrades the tables, and grants the outbox's roles their privileges. Run your own migrations first: by
     * default, Flyway starts only on an empty schema.
     *
     * @param dataSource connects as the owner of the schema
     * @param database postgresql, mariadb, mysql or h2
     * @param baseline the version at which Flyway's history begins; 0 is enough, since installed versions are skipped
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
        FluentConfiguration settings = Flyway.configure()
                .dataSource(dataSource)
                .locations("classpath:META-INF/outbox/ddl/" + database)
                .failOnMissingLocations(true)
                .sqlMigrationPrefix("v")
                .table("flyway_outbox_history")
                .baselineOnMigrate(true)
                .baselineVersion(Integer.toString(baseline));
        recordAsApplied(settings, installedVersion(dataSource));
        settings.load().migrate();
    }

    /** Adds the versions that something else has installed, such as outboxctl, to Flyway's history without running them. */
    private static void recordAsApplied(FluentConfiguration settings, int installed) {
        Flyway flyway = settings.load();
        MigrationVersion lastUnrecorded = null;
        for (MigrationInfo script : flyway.info().all()) {
            MigrationVersion version = script.getVersion();
            if (version == null || version.isNewerThan(Integer.toString(installed))) {
                continue;
            }
            if (script.getState() == MigrationState.FAILED) {
                // Where DDL cannot be rolled back, an attempt to repeat the script blocks all further migrations.
                flyway.repair();
                lastUnrecorded = version;
            } else if (script.getState() == MigrationState.PENDING) {
                lastUnrecorded = version;
            }
        }
        if (lastUnrecorded != null) {
            Flyway.configure()
                    .configuration(settings)
                    .target(lastUnrecorded)
                    .skipExecutingMigrations(true)
                    .load()
                    .migrate();
        }
    }

    /** Each script ends by adding its version to outbox_schema. Returns 0 if the connection's schema has no such table. */
    private static int installedVersion(DataSource dataSource) {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            DatabaseMetaData catalog = connection.getMetaData();
            String table = catalog.storesUpperCaseIdentifiers() ? "OUTBOX_SCHEMA" : "outbox_schema";
            try (ResultSet found = catalog.getTables(connection.getCatalog(), connection.getSchema(), table, null)) {
                if (!found.next()) {
                    return 0;
                }
            }
            try (ResultSet row = statement.executeQuery("SELECT MAX(version) FROM outbox_schema WHERE version > 0")) {
                return row.next() ? row.getInt(1) : 0;
            }
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot read the installed version from outbox_schema", e);
        }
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
