package org.eeoutbox.jpa.capture;

import io.smallrye.config.SmallRyeConfigBuilder;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.jpa.MariaDbServer;
import org.eeoutbox.jpa.inbox.InboxRecorder;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.JdbcOutboxStore;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.h2.jdbcx.JdbcDataSource;

/** Has the released code put events into every state. An aggregate's id says what becomes of its events. */
public final class Recorder {

    static final int SHARDS = 8;
    private static final String TEXT = "é 漢 🎉";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Limits LIMITS = new Limits(100, 1_000_000, Duration.ofMinutes(1));
    private static final Config CONFIG = new SmallRyeConfigBuilder()
            .withDefaultValue(AesGcmProtector.KEYS_KEY, "k1:AAECAwQFBgcICQoLDA0ODw==")
            .build();

    private final Protection protection = new Protection(new JsonbPayloadSerializer(), AesGcmProtector.of(CONFIG));
    private final List<String> captured = new ArrayList<>();
    private final DataSource database;
    private final Connection connection;
    private final TransactionSql sql;
    private final Schema schema;
    private final OutboxStore store;

    @Outboxed(aggregate = "order", type = "order.placed", version = 2, channel = "orders")
    public record Placed(@AggregateId String id, String note) {}

    @Outboxed(aggregate = "order", type = "order.paid", channel = "orders")
    public record Paid(@AggregateId String id, @Sensitive String secret) {}

    private Recorder(DataSource database, Connection connection) {
        this.database = database;
        this.connection = connection;
        this.sql = new TransactionSql.ByConnection(connection);
        this.schema = new Schema(database, Schema.Mode.CREATE, TableNames.DEFAULT);
        this.store = new JdbcOutboxStore(database, schema, SHARDS, true);
    }

    public static void main(String[] args) throws Exception {
        Path directory = Files.createDirectories(Path.of(args[0]));
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:released");
        record("h2", h2, directory);
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start()) {
            record("postgresql", postgres.getPostgresDatabase(), directory);
        }
        try (MariaDbServer mariaDb = MariaDbServer.start()) {
            record("mariadb", mariaDb.dataSource(), directory);
        }
        Release.recordMoreDatabases(directory);
        // The MariaDB server stops in a shutdown hook, and its threads would keep the JVM alive.
        System.exit(0);
    }

    static void record(String name, DataSource database, Path directory) throws Exception {
        try (Connection connection = database.getConnection()) {
            Recorder recorder = new Recorder(database, connection);
            recorder.run();
            Files.write(directory.resolve(name + ".sql"), SqlDump.of(name, connection));
            Files.write(directory.resolve(name + ".jsonl"), recorder.captured);
        }
    }

    private void run() throws InterruptedException {
        store.open(Set.of("orders", "paused"));
        history();
        failures();
        backlog();
        OutboxOperations operations = new OperationsDatabase(database, schema).as("Zoë");
        operations.pause("paused", Intent.because(TEXT));
        operations.replay(
                EventCriteria.in(EventState.PUBLISHED).aggregateId("replay").between(Instant.EPOCH, Instant.now()),
                Intent.because(TEXT),
                progress -> {});
        InboxRecorder.receive(connection, schema);
        Release.storeMore(this, database, schema);
    }

    /** On PostgreSQL, both in the default partition and in an hourly one, which begins five seconds after it is made. */
    private void history() throws InterruptedException {
        ack(capture(placed("history")));
        new Retention(database, schema, new RetentionPeriods(HOUR, HOUR, HOUR), List.of(), System::nanoTime).run();
        Thread.sleep(6_000);
        ack(capture(paid("history"), raw("history").build()));
        ack(capture(raw("replay").payload(new byte[] {1}).build()));
    }

    private void failures() {
        nack(capture(placed("retry"), paid("retry")), Optional.of(HOUR), true);
        nack(capture(paid("held"), raw("held").build()), Optional.empty(), true);
        ack(capture(placed("skipped")));
        nack(capture(raw("skipped").payload(new byte[] {2}).build()), Optional.empty(), false);
    }

    private void backlog() {
        byte[] everyByte = new byte[256];
        for (int i = 0; i < everyByte.length; i++) {
            everyByte[i] = (byte) i;
        }
        capture(placed("retry"), placed("held"), placed("skipped"), placed(TEXT));
        capture(
                placed("pending"),
                paid("pending"),
                raw("pending").payload(everyByte).build(),
                raw("pending").payload(new byte[0]).build(),
                raw("pending").build());
        Instant now = Instant.now();
        capture(
                raw("unordered").unordered().build(),
                raw("due").unordered().availableAt(now.plus(HOUR)).build(),
                raw("later").unordered().availableAt(now.plus(Duration.ofDays(30))).build(),
                raw("paused").channel("paused").build());
    }

    private OutboxMessage placed(String id) {
        return serialized(new Placed(id, TEXT));
    }

    private OutboxMessage paid(String id) {
        return serialized(new Paid(id, TEXT));
    }

    private OutboxMessage serialized(Object event) {
        return EventType.of(event.getClass(), CONFIG).message(event, protection.serializerOf(event));
    }

    static OutboxMessage.Builder raw(String id) {
        return OutboxMessage.about("order", id)
                .type("order.geändert")
                .channel("orders")
                .contentType("application/octet-stream")
                .header("note", TEXT + " \"it's\" \\")
                .header("ce-id", "req-1");
    }

    /** Writes the messages, and returns the shard of the first. */
    ShardId capture(OutboxMessage... messages) {
        List<PendingEvent> events = new ArrayList<>();
        for (OutboxMessage message : messages) {
            PendingEvent event = PendingEvent.of(message, message.channel().orElseThrow(), SHARDS, TraceContext.NONE);
            events.add(event);
            captured.add(Json.createObjectBuilder()
                    .add("id", event.id().toString())
                    .add("channel", event.shard().channel())
                    .add("aggregateType", message.aggregateType())
                    .add("aggregateId", message.aggregateId())
                    .add("type", message.type())
                    .add("version", message.version())
                    .add("contentType", message.contentType())
                    .add("headers", Json.createObjectBuilder(event.headers()))
                    .add("payload", message.payload().map(HexFormat.of()::formatHex).orElse("tombstone"))
                    .add("occurredAt", event.occurredAt().toString())
                    .build()
                    .toString());
        }
        new EventWriter(sql, schema).write(events);
        return events.get(0).shard();
    }

    /** Writes a message that is not expected to come out again. */
    void captureUnlisted(OutboxMessage message) {
        capture(message);
        captured.remove(captured.size() - 1);
    }

    private void ack(ShardId shard) {
        try (Claim claim = store.claim(shard, LIMITS).orElseThrow()) {
            claim.settle(Outcome.published(claim.events()));
        }
    }

    /** Fails the shard's first event; the next claim parks its successors. */
    private void nack(ShardId shard, Optional<Duration> retryAfter, boolean hold) {
        try (Claim claim = store.claim(shard, LIMITS).orElseThrow()) {
            Failed failed = new Failed(claim.events().get(0), true, "Rejected", TEXT, retryAfter, hold);
            claim.settle(new Outcome(List.of(), List.of(failed)));
        }
        ack(shard);
    }
}
