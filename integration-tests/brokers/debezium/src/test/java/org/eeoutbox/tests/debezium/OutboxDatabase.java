package org.eeoutbox.tests.debezium;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.capture.Captured;
import org.eeoutbox.jpa.retention.ReadEvents;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.Postgres;

/** PostgreSQL with the outbox's tables and the manual's publication and slot. */
final class OutboxDatabase implements AutoCloseable {

    final Postgres postgres =
            Postgres.builder().config("wal_level", "logical").fsync(false).start();
    final Schema schema = new Schema(postgres.dataSource(), Schema.Mode.CREATE, TableNames.DEFAULT);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    OutboxDatabase() throws SQLException {
        schema.dialect();
        for (String statement : Manual.firstBlock("sql").lines().toList()) {
            execute(statement);
        }
    }

    /** Starts what a node with {@code outbox.relay=external} runs, without its timer. */
    ReadEvents openNode(Duration retention, LongSupplier nanoClock, String... channels) {
        ReadEvents node = new ReadEvents(
                postgres.dataSource(),
                schema,
                new ReadEvents.Tables(Set.of(channels), 8, retention),
                new ReaderSettings("debezium_outbox", "dbz_publication"),
                nanoClock);
        node.open();
        return node;
    }

    void startCleanup(String... channels) {
        ReadEvents node = openNode(Duration.ofDays(1), System::nanoTime, channels);
        var _ = timer.scheduleWithFixedDelay(node::follow, 0, 50, TimeUnit.MILLISECONDS);
    }

    /** Commits events of order 42 in one transaction, one per payload size, and returns their ids. */
    List<String> commit(String channel, int... sizes) throws SQLException {
        OutboxMessage[] messages = IntStream.of(sizes)
                .mapToObj(size -> OutboxMessage.about("order", "42")
                        .type("order.changed")
                        .channel(channel)
                        .payload(new byte[size])
                        .build())
                .toArray(OutboxMessage[]::new);
        return commit(messages);
    }

    List<String> commit(OutboxMessage... messages) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            List<String> ids = Captured.write(connection, schema, messages);
            connection.commit();
            return ids;
        }
    }

    void execute(String sql) throws SQLException {
        execute(postgres, sql);
    }

    static void execute(Postgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    List<String> texts(String sql) throws SQLException {
        return texts(postgres, sql);
    }

    static List<String> texts(Postgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            List<String> texts = new ArrayList<>();
            while (row.next()) {
                texts.add(row.getString(1));
            }
            return texts;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        postgres.close();
    }
}
