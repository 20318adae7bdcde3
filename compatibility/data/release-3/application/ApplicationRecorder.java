package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.PublishedArchive;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link Shop} on the released code, which parks and schedules its events. An aggregate's id names their state. */
public final class ApplicationRecorder {

    private static final String BILLING = "payments@billing";
    private static final String TEXT = "é 漢 🎉";
    private static final Intent WHY = Intent.because(TEXT);

    private final Map<String, Long> offsets = new HashMap<>();
    private final Instance<Object> beans;
    private final DataSource database;
    private final OutboxOperations operations;
    private final Node node;

    private ApplicationRecorder(Container container, Node node) {
        this.beans = container.beans();
        this.database = container.dataSource();
        this.operations = beans.select(OperationsDatabase.class).get().as("Zoë");
        this.node = node;
    }

    public static void main(String[] args) {
        try {
            Path directory = Path.of(args[0]);
            record("h2", new Database.Login("jdbc:h2:mem:released;DB_CLOSE_DELAY=-1", "sa", ""), directory);
            record("postgresql", Postgres::start, directory);
            record("mariadb", MariaDb::start, directory);
            record("mysql", MySql::start, directory);
            System.exit(0);
        } catch (Exception e) {
            // The relay's threads would keep the JVM alive.
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static void record(String name, Supplier<DatabaseServer> start, Path directory) throws Exception {
        try (DatabaseServer server = start.get()) {
            record(name, new Database.Login(server.jdbcUrl(), server.user(), server.password()), directory);
        }
    }

    private static void record(String name, Database.Login login, Path directory) throws Exception {
        Database.login = login;
        Shop.FAILING.clear();
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(Shop.class).change(List.of(Shop.class), List.of()),
                    Map.of("outbox.shards", "8", "outbox.retention", "P7D"));
            try (Node node = new Node(container.beans())) {
                new ApplicationRecorder(container, node).run();
            }
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-application.sql"), SqlDump.of(name, connection));
            }
        }
    }

    private void run() {
        parkPayments();
        parkForeignRecords();
        parkEncryptedEvents();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> rows("SELECT id FROM outbox_event").isEmpty());
        node.stopRelay();
        operate();
        schedule();
        recordRetentionRules();
    }

    /** Billing processes each aggregate's first payment, and fails on its second. */
    private void parkPayments() {
        failSecond("delivered", 3);
        AggregateKey delivered = awaitRetry(BILLING, "delivered");
        Shop.FAILING.clear();
        done(operations.release(delivered, WHY));
        awaitRows("outbox_published", BILLING, "delivered", 2);

        failSecond("retry", 3);
        awaitRetry(BILLING, "retry");

        for (String id : List.of("quarantined", "repaired", "skipped", "discarded", "twice")) {
            failSecond(id, 4);
            quarantine(BILLING, id);
        }
        Shop.FAILING.add("twice 3");
        done(operations.discard(quarantined("twice"), WHY));
        quarantine(BILLING, "twice");

        // No method takes this type. The inbox still has to see its sequence.
        receive("quarantined", 5, "noted");
        receive("quarantined", 6, "paid");

        for (String id : List.of("skipped-last", "discarded-last")) {
            failSecond(id, 2);
            quarantine(BILLING, id);
        }

        receive("gap", 1, "paid");
        receive("gap", 3, "paid");
        quarantine(BILLING, "gap");
    }

    private void parkForeignRecords() {
        ConsumerRecord<String, byte[]> keyed = record("partner", "key-7", new byte[] {0, (byte) 0xc3, (byte) 0xff});
        keyed.headers()
                .add("signature", new byte[] {(byte) 0xff, 0})
                .add("hop", "a".getBytes(UTF_8))
                .add("hop", "b".getBytes(UTF_8))
                .add("odd name", TEXT.getBytes(UTF_8));
        node.receive(keyed);
        quarantine("partner@Importer", "key-7");
        node.receive(record("partner", "key-7", "behind".getBytes(UTF_8)));

        ConsumerRecord<String, byte[]> cloudEvent = record("partner", "key-8", TEXT.getBytes(UTF_8));
        Map.of("ce_specversion", "1.0", "ce_source", "/partner", "ce_id", "42", "ce_type", "offered")
                .forEach((name, value) -> cloudEvent.headers().add(name, value.getBytes(UTF_8)));
        node.receive(cloudEvent);
        awaitRetry("partner@Importer", "key-8");

        node.receive(record("partner", null, "keyless".getBytes(UTF_8)));
        awaitRows("outbox_waiting", "partner@Importer", "without key", 1);
    }

    private void parkEncryptedEvents() {
        fire(new Shop.Placed("encrypted", TEXT + " 1"));
        quarantine("orders@Mailer", "encrypted");
        fire(new Shop.Placed("encrypted", TEXT + " 2"));
        awaitRows("outbox_waiting", "orders@Mailer", "encrypted", 1);
    }

    /** No relay runs, so what these operations unblock is not delivered. */
    private void operate() {
        failSecond("pending", 3);

        UUID repaired = quarantined("repaired");
        done(operations.repair(repaired, Repair.payload(paid("repaired 2 by an operator")), WHY));
        done(operations.republish(repaired, WHY));
        for (String id : List.of("skipped", "skipped-last")) {
            done(operations.skip(new AggregateKey(BILLING, "order", id), quarantined(id), WHY));
        }
        for (String id : List.of("discarded", "discarded-last", "twice")) {
            done(operations.discard(quarantined(id), WHY));
        }
        operations.replay(
                EventCriteria.in(EventState.PUBLISHED).channel(BILLING).between(Instant.EPOCH, Instant.now()),
                WHY,
                progress -> {});
    }

    private void schedule() {
        Instant later = Instant.now().plus(Duration.ofDays(30));
        fire(new Shop.Overdue("due", Instant.now().plus(Duration.ofHours(1))));
        fire(new Shop.Overdue("later", later));
        fire(new Shop.Overdue("cancellable", later));
        fire(new Shop.Overdue("cancelled", later));
        OutboxSchedule schedule = beans.select(OutboxSchedule.class).get();
        beans.select(Demarcation.class).get().run(() -> schedule.cancel(Shop.Overdue.class, "cancelled"));
    }

    /** The shop's own rules, and those of an application with longer periods and an archive. */
    private void recordRetentionRules() {
        beans.select(Registration.class).get().renew();
        Duration month = Duration.ofDays(30);
        PublishedArchive archive = events -> {};
        Application accounting = new Application(
                Application.name("accounting", List.of()),
                Set.of("orders"),
                new RetentionPeriods(month, month, month),
                List.of(archive),
                "accounting.Archive",
                true);
        new Registration(accounting, Optional.of(database), beans.select(Schema.class).get()).renew();
    }

    private void failSecond(String aggregate, int last) {
        Shop.FAILING.add(aggregate + " 2");
        for (int sequence = 1; sequence <= last; sequence++) {
            receive(aggregate, sequence, "paid");
        }
    }

    /** A record of another application's outbox, with an id that tests can derive. */
    private void receive(String aggregate, long sequence, String type) {
        String name = aggregate + " " + sequence;
        OutboxEvent event = new OutboxEvent(
                UUID.nameUUIDFromBytes(name.getBytes(UTF_8)),
                OutboxMessage.about("order", aggregate).channel("payments").type(type).build(),
                OptionalLong.of(sequence),
                OptionalLong.of(sequence - 1),
                Instant.now(),
                0,
                sequence);
        ConsumerRecord<String, byte[]> record = record("payments", aggregate, paid(name));
        new CloudEventAttributes("/bank")
                .forEach(event, (attribute, value) -> record.headers().add("ce_" + attribute, value.getBytes(UTF_8)));
        record.headers().add("content-type", "application/json".getBytes(UTF_8));
        node.receive(record);
    }

    private static byte[] paid(String name) {
        return ("{\"name\":\"" + name + "\"}").getBytes(UTF_8);
    }

    private ConsumerRecord<String, byte[]> record(String topic, String key, byte[] value) {
        return new ConsumerRecord<>(
                topic,
                0,
                offsets.merge(topic, 1L, Long::sum),
                System.currentTimeMillis(),
                TimestampType.CREATE_TIME,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                key,
                value,
                new RecordHeaders(),
                Optional.empty());
    }

    private void fire(Object event) {
        beans.select(Demarcation.class)
                .get()
                .run(() -> CDI.current().getBeanManager().getEvent().fire(event));
    }

    private AggregateKey awaitRetry(String channel, String aggregate) {
        String query = "SELECT aggregatetype FROM outbox_waiting" + where(channel, aggregate) + " AND attempts = 1";
        List<String> types = await().atMost(Duration.ofMinutes(1)).until(() -> rows(query), rows -> rows.size() == 1);
        return new AggregateKey(channel, types.get(0), aggregate);
    }

    private void quarantine(String channel, String aggregate) {
        done(operations.release(awaitRetry(channel, aggregate), WHY));
        awaitRows("outbox_quarantine", channel, aggregate, 1);
    }

    private void awaitRows(String table, String channel, String aggregate, int count) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> rows("SELECT id FROM " + table + where(channel, aggregate)).size() == count);
    }

    private UUID quarantined(String aggregate) {
        return operations
                .find(EventCriteria.in(EventState.QUARANTINED).aggregateId(aggregate), 1, Optional.empty())
                .events()
                .get(0)
                .id();
    }

    private static String where(String channel, String aggregate) {
        return " WHERE channel = '" + channel + "' AND aggregateid = '" + aggregate + "'";
    }

    private List<String> rows(String query) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }

    private static void done(Outcome outcome) {
        if (!outcome.done()) {
            throw new IllegalStateException(outcome.explanation());
        }
    }
}
