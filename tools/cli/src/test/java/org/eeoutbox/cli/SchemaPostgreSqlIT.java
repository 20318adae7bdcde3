package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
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
    void aMigrationWaitsForALongReaderWithoutBlockingOthers() throws SQLException {
        String url = server.jdbcUrl() + "?socketTimeout=10&user=" + server.user();
        Function<List<String>, Answer> run = command -> InProcess.run(
                Map.of("OUTBOX_URL", url),
                Stream.concat(command.stream(), Stream.of("--schema=busy")).toArray(String[]::new));
        try (Connection reader = server.dataSource().getConnection();
                Connection relay = server.dataSource().getConnection()) {
            Sql other = Sql.verbatim(relay).withTimeout(30);
            other.execute("CREATE SCHEMA busy");
            other.execute(
                    run.apply(List.of("schema", "print", "--to-version=3")).out());
            reader.setAutoCommit(false);
            Sql.verbatim(reader).exists("SELECT 1 FROM busy.outbox_published");

            CompletableFuture<Answer> migration =
                    CompletableFuture.supplyAsync(() -> run.apply(List.of("schema", "migrate")));
            Set<String> attempts = new HashSet<>();
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> {
                        attempts.addAll(other.strings("SELECT virtualtransaction FROM pg_locks WHERE NOT granted"));
                        return attempts.size() > 2;
                    });
            assertThat(other.update("DELETE FROM busy.outbox_published")).isZero();
            reader.rollback();

            Answer done = migration.join();
            assertThat(done.exitCode()).as(done.toString()).isZero();
            assertThat(done.out()).contains("Applied version 4.");
            assertThat(done.err()).containsOnlyOnce("Waiting for a long transaction");
            assertThat(other.exists("SELECT 1 FROM busy.outbox_schema WHERE version = 4"))
                    .isTrue();
        }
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
