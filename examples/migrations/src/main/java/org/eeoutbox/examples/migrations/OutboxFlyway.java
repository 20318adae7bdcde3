package org.eeoutbox.examples.migrations;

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
        Flyway.configure()
                .dataSource(dataSource)
                .locations("classpath:META-INF/outbox/ddl/" + database)
                .failOnMissingLocations(true)
                .sqlMigrationPrefix("v")
                // Runs roles.sql after the versions, and again when a release changes it. Remove this if you use no roles.
                .repeatableSqlMigrationPrefix("roles")
                .table("flyway_outbox_history")
                .baselineOnMigrate(true)
                .baselineVersion(Integer.toString(baseline))
                .load()
                .migrate();
    }
}
