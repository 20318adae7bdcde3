package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SchemaPostgreSqlIT {

    private static Postgres server;

    @BeforeAll
    static void start() {
        server = Postgres.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void managesTheSchema() throws Exception {
        new SchemaScenario(server).verify();
    }

    @Test
    void aFailedMigrationIsRolledBack() throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            Sql sql = Sql.verbatim(connection);
            sql.execute("CREATE TABLE outbox_inbox_sequence_seen (id integer)");
            Answer failed = InProcess.run(
                    Map.of("OUTBOX_PASSWORD", server.password()),
                    "schema",
                    "migrate",
                    "--url",
                    server.jdbcUrl(),
                    "--user",
                    server.user());
            assertThat(failed.exitCode()).isEqualTo(3);
            assertThat(failed.err()).contains("already exists", "Nothing was changed");
            assertThat(sql.strings("SELECT tablename FROM pg_tables WHERE schemaname = 'public'"))
                    .containsExactly("outbox_inbox_sequence_seen");
        }
    }
}
