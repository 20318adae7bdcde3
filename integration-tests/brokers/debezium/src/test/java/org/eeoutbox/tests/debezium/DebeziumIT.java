package org.eeoutbox.tests.debezium;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.capture.Captured;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.Tally;
import org.eeoutbox.tests.debezium.Connector.Received;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debezium, as docs/topics/debezium.md configures it, publishes the events, and the outbox removes what it has read. */
@Tag("smoke")
@Tag("guard")
class DebeziumIT {

    private static final int WRITERS = 4;
    private static final int TRANSACTIONS = 500;
    private static final int AGGREGATES = 20;

    @TempDir
    Path directory;

    private final Map<String, byte[]> committed = new ConcurrentHashMap<>();
    private OutboxDatabase database;
    private Postgres postgres;
    private Schema schema;
    private Connector connector;

    @BeforeEach
    void start() throws SQLException {
        database = new OutboxDatabase();
        postgres = database.postgres;
        schema = database.schema;
        connector = new Connector(postgres, directory.resolve("offsets"));
        database.startCleanup("orders", "audit");
    }

    @AfterEach
    void stop() throws Exception {
        connector.close();
        database.close();
    }

    @Test
    void anEventArrivesAsTheOutboxWouldSendIt() throws SQLException {
        byte[] payload = {0, -1, '{', 127, -128};
        List<String> ids;
        try (Connection connection = postgres.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            ids = Captured.write(
                    connection,
                    schema,
                    OutboxMessage.about("order", "Ä 42")
                            .type("order.placed")
                            .version(3)
                            .channel("orders")
                            .contentType("application/x-own")
                            .payload(payload)
                            .build(),
                    OutboxMessage.about("order", "43")
                            .type("order.gone")
                            .channel("audit")
                            .build(),
                    OutboxMessage.about("order", "44")
                            .type("order.late")
                            .channel("audit")
                            .unordered()
                            .availableAt(Instant.now().plusMillis(500))
                            .json("{}")
                            .build());
            connection.commit();
        }
        connector.start();
        await().atMost(Duration.ofSeconds(60)).until(() -> connector.received().size() == 3);
        // Behind the last event, and nothing that Debezium is given.
        database.execute("CREATE TABLE other AS SELECT 1 AS n");

        Received first = connector.received().get(0);
        assertThat(first.topic()).isEqualTo("orders");
        assertThat(first.key()).isEqualTo("Ä 42");
        assertThat(first.value()).isEqualTo(payload);
        assertThat(first.headers())
                .containsEntry("ce_id", ids.get(0))
                .containsEntry("ce_source", "/outbox")
                .containsEntry("ce_type", "order.placed")
                .containsEntry("ce_subject", "Ä 42")
                .containsEntry("ce_aggregatetype", "order")
                .containsEntry("ce_schemaversion", "3")
                .containsEntry("ce_sequence", "1")
                .containsEntry("content-type", "application/x-own")
                .hasEntrySatisfying(
                        "ce_time", time -> assertThat(Instant.parse(time)).isBefore(Instant.now()));
        ReceivedEvent event = ReceivedEvent.ofCloudEvent(name -> first.headers().get("ce_" + name))
                .orElseThrow();
        assertThat(event.position().orElseThrow().sequence()).isEqualTo(1);

        assertThat(connector.received().get(1))
                .satisfies(tombstone -> assertThat(tombstone.value()).isNull())
                .extracting(Received::topic, Received::key)
                .containsExactly("audit", "43");
        assertThat(connector.received().get(2).headers())
                .containsEntry("ce_id", ids.get(2))
                .satisfies(headers -> assertThat(headers.get("ce_sequence")).isNull());
        awaitRemoval(3);
    }

    @Test
    void nothingIsLostOrRemovedUnreadAndOrderIsKeptOverRestarts() throws Exception {
        connector.start();
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        List<Future<?>> writing = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            writing.add(writers.submit(this::write));
        }
        await().atMost(Duration.ofSeconds(60)).until(() -> connector.received().size() > 500);
        connector.close();
        for (Future<?> writer : writing) {
            writer.get(2, TimeUnit.MINUTES);
        }
        writers.shutdown();
        int before = ids(connector.received()).size();
        assertThat(before).isLessThan(committed.size());
        assertThat(database.texts("SELECT id FROM outbox_event"))
                .hasSizeGreaterThanOrEqualTo(committed.size() - before);
        nothingIsRemovedUnread();

        connector.start();
        await().atMost(Duration.ofSeconds(120))
                .until(() -> ids(connector.received()).size() == committed.size());
        awaitRemoval(committed.size());
        nothingIsRemovedUnread();
        assertThat(ids(connector.received())).isEqualTo(new TreeSet<>(committed.keySet()));
        assertThat(connector.received())
                .allSatisfy(event -> assertThat(event.value())
                        .isEqualTo(committed.get(event.headers().get("ce_id"))));
        firstDeliveriesAreInOrder();
    }

    /** Some events per transaction, every tenth of which is rolled back. */
    private Void write() throws SQLException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        try (Connection connection = postgres.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            for (int i = 0; i < TRANSACTIONS; i++) {
                OutboxMessage[] messages = new OutboxMessage[1 + random.nextInt(3)];
                for (int j = 0; j < messages.length; j++) {
                    byte[] payload = new byte[random.nextInt(1, 2_000)];
                    random.nextBytes(payload);
                    messages[j] = OutboxMessage.about("account", Integer.toString(random.nextInt(AGGREGATES)))
                            .type("account.changed")
                            .channel("orders")
                            .payload(payload)
                            .build();
                }
                List<String> ids = Captured.write(connection, schema, messages);
                if (i % 10 == 9) {
                    connection.rollback();
                    continue;
                }
                for (int j = 0; j < messages.length; j++) {
                    committed.put(ids.get(j), messages[j].payload().orElseThrow());
                }
                connection.commit();
            }
        }
        return null;
    }

    /** The removed ones are asked for first: what has been read by then has been received before. */
    private void nothingIsRemovedUnread() throws SQLException {
        List<String> removed = database.texts("SELECT id FROM outbox_published");
        assertThat(ids(connector.received())).containsAll(removed);
    }

    private void firstDeliveriesAreInOrder() {
        Tally tally = new Tally();
        for (Received event : connector.received()) {
            Map<String, String> headers = event.headers();
            tally.add(event.key(), headers.get("ce_id"), Long.parseLong(headers.get("ce_sequence")));
        }
        assertThat(tally).matches(Tally::isInOrder, "in order");
        assertThat(tally.aggregates()).isEqualTo(AGGREGATES);
    }

    private void awaitRemoval(int events) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(database.texts("SELECT id FROM outbox_event")).isEmpty();
            assertThat(database.texts("SELECT id FROM outbox_published")).hasSize(events);
        });
    }

    private static Set<String> ids(List<Received> events) {
        return events.stream()
                .map(event -> event.headers().get("ce_id"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
