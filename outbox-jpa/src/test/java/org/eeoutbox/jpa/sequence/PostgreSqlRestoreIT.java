package org.eeoutbox.jpa.sequence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.sequence.Producer.INTENT;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real backups and a real failover. Needs pg_dump, pg_restore and pg_basebackup 18 or later on the PATH. */
class PostgreSqlRestoreIT {

    @TempDir
    private Path directory;

    @AutoClose
    private final Postgres primary = Postgres.builder().fsync(false).start();

    @AutoClose
    private StrictConsumer consumer;

    private Producer producer;

    @BeforeEach
    void publishOne() throws SQLException {
        consumer = new StrictConsumer();
        Producer.migrate(primary.dataSource());
        connect(primary);
        consumer.accepts(1, producer.publish("a"));
    }

    @Test
    void aDumpIsRestoredSeveralTimes() throws Exception {
        run("pg_dump", "--format=custom", "--file=backup");
        consumer.accepts(2, producer.publish("a", "a"));
        restore();
        assertThat(consumer.receive(producer.publish("a", "a", "a")))
                .as("without the command")
                .containsExactly("INVERSION", "INVERSION", "IN_ORDER");

        for (int time = 0; time < 2; time++) {
            // A real incident lasts longer than the floor's resolution of one second.
            awaitRow(primary, "SELECT 1 FROM outbox_schema HAVING MAX(applied_at) < now()");
            restore();
            producer.operations(primary.dataSource()).restartSequences(INTENT);
            consumer.accepts(3, producer.publish("a", "a", "a"));
            consumer.accepts(1, producer.publish("created after the backup"));
        }
    }

    @Test
    void aLaggingStandbyIsPromoted() throws Exception {
        run("pg_basebackup", "--pgdata=standby", "--write-recovery-conf", "--checkpoint=fast", "--no-sync");
        try (Postgres standby = Postgres.builder()
                .fsync(false)
                .dataDirectory(directory.resolve("standby"))
                .start()) {
            producer.fire("pending");
            awaitRow(standby, "SELECT 1 FROM outbox_event WHERE aggregateid = 'pending'");
            execute(standby, "ALTER SYSTEM SET primary_conninfo = ''");
            execute(standby, "SELECT pg_reload_conf()");
            awaitRow(primary, "SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM pg_stat_replication)");
            consumer.accepts(5, producer.publish("a", "a", "pending", "lost"));

            execute(standby, "SELECT pg_promote()");
            connect(standby);
            assertThat(consumer.receive(producer.publish("a")))
                    .as("before the command")
                    .containsExactly("LATE_DUPLICATE", "INVERSION");
            producer.operations(standby.dataSource()).restartSequences(INTENT);
            consumer.accepts(5, producer.publish("a", "a", "a", "pending", "lost"));
        }
    }

    private void connect(Postgres server) {
        producer = new Producer(server.dataSource(), server.dataSource());
    }

    private void restore() throws Exception {
        execute(primary, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        run("pg_restore", "--dbname=postgres", "backup");
        connect(primary);
    }

    private void run(String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(program, "--host=127.0.0.1", "--port=" + primary.port(), "--username=" + primary.user()));
        command.addAll(List.of(arguments));
        Path log = directory.resolve("log");
        int status = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertThat(status).as("%s", Files.readString(log)).isZero();
    }

    private static void execute(Postgres server, String statement) throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            Sql.verbatim(connection).execute(statement);
        }
    }

    private static void awaitRow(Postgres server, String query) throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Sql.verbatim(connection).exists(query));
        }
    }
}
