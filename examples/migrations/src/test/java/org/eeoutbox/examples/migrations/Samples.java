package org.eeoutbox.examples.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import liquibase.command.CommandScope;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** Checks that both samples reach the latest schema version, from no outbox and from each older version. */
final class Samples {

    interface Databases {
        DataSource create(String name) throws SQLException;
    }

    private Samples() {}

    static void verify(Databases databases) throws Exception {
        for (String tool : List.of("flyway", "liquibase")) {
            for (int installed : List.of(0, 1, 2)) {
                verify(tool, installed, databases.create(tool + installed));
            }
        }
        verifyFlywayAfterAnotherTool(databases.create("mixed"));
        verifyFlywayWithoutItsHistory(databases.create("adopted"));
    }

    /** The sample as release 10 had it, which runs every script that Flyway's history lacks. */
    static FluentConfiguration earlierSample(DataSource source, String database) {
        return Flyway.configure()
                .dataSource(source)
                .locations("classpath:META-INF/outbox/ddl/" + database)
                .sqlMigrationPrefix("v")
                .table("flyway_outbox_history")
                .baselineOnMigrate(true)
                .baselineVersion("0");
    }

    /** Except on PostgreSQL, the failed start also leaves a failed migration in Flyway's history. */
    private static void verifyFlywayAfterAnotherTool(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            Dialect dialect = Dialect.of(connection);
            earlierSample(source, dialect.name()).target("8").load().migrate();
            new Migrations(connection, dialect, TableNames.DEFAULT).createAtStartup("");
            assertThatThrownBy(earlierSample(source, dialect.name()).load()::migrate)
                    .hasMessageContaining("already exists");
            // A later release's outboxctl installs versions for which this jar has no script.
            Sql.verbatim(connection).execute("INSERT INTO outbox_schema (version) VALUES (999)");

            OutboxFlyway.migrateTables(source, dialect.name(), 0);

            assertThat(earlierSample(source, dialect.name()).load().migrate().migrationsExecuted)
                    .isZero();
        }
    }

    private static void verifyFlywayWithoutItsHistory(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            Dialect dialect = Dialect.of(connection);
            Scripts scripts = new Scripts(dialect, TableNames.DEFAULT);
            for (String statement : scripts.statements(1)) {
                Sql.verbatim(connection).execute(statement);
            }

            OutboxFlyway.migrateTables(source, dialect.name(), 0);

            assertThat(scripts.installed(connection)).isEqualTo(scripts.latest());
        }
    }

    private static void verify(String tool, int installed, DataSource source) throws Exception {
        try (Connection connection = source.getConnection()) {
            Dialect dialect = Dialect.of(connection);
            Scripts scripts = new Scripts(dialect, TableNames.DEFAULT);
            Sql sql = Sql.verbatim(connection);
            sql.execute("CREATE TABLE purchase_order (id integer PRIMARY KEY)");
            for (int version = 1; version <= installed; version++) {
                for (String statement : scripts.statements(version)) {
                    sql.execute(statement);
                }
            }
            for (int run = 0; run < 2; run++) {
                if (tool.equals("flyway")) {
                    OutboxFlyway.migrate(source, dialect.name(), installed);
                } else {
                    liquibase(source);
                }
                assertThat(scripts.installed(connection))
                        .as("%s from %s", tool, installed)
                        .isEqualTo(scripts.latest());
                assertThat(new Migrations(connection, dialect, TableNames.DEFAULT).check(false, ""))
                        .isEmpty();
            }
        }
    }

    static void liquibase(DataSource source) throws Exception {
        // Liquibase would otherwise send usage data to its maker.
        System.setProperty("liquibase.analytics.enabled", "false");
        try (Connection connection = source.getConnection()) {
            new CommandScope("update")
                    .addArgumentValue("changelogFile", "db/outbox-changelog.xml")
                    .addArgumentValue(
                            "database",
                            DatabaseFactory.getInstance()
                                    .findCorrectDatabaseImplementation(new JdbcConnection(connection)))
                    .execute();
        }
    }
}
