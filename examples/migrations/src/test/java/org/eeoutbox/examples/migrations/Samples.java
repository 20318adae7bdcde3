package org.eeoutbox.examples.migrations;

import static org.assertj.core.api.Assertions.assertThat;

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
