package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.capture.TenantShop.ACME;
import static org.eeoutbox.jpa.capture.TenantShop.ODD;

import jakarta.enterprise.inject.spi.CDI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.capture.TenantShop.Overdue;
import org.eeoutbox.jpa.capture.TenantShop.Placed;
import org.eeoutbox.jpa.capture.TenantShop.Shipped;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link TenantShop} on the released code. Every aggregate has the id 42, so only its tenant tells it apart. */
public final class TenantRecorder {

    private static final String ID = "42";

    private final Container container;
    private final Node node;
    private long offset;

    private TenantRecorder(Container container, Node node) {
        this.container = container;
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
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(TenantShop.class).change(List.of(TenantShop.class), List.of()),
                    Map.of("outbox.shards", "8", "outbox.retention", "P7D"));
            try (Node node = new Node(container.beans())) {
                TenantRecorder recorder = new TenantRecorder(container, node);
                recorder.withRelay();
                node.stopRelay();
                recorder.withoutRelay();
            }
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-tenants.sql"), SqlDump.of(name, connection));
            }
        }
    }

    /** The orders are parked. The shipments wait on their own channel. */
    private void withRelay() {
        fire(ACME, new Placed(ID, "first"), new Placed(ID, "wait"), new Placed(ID, "behind"));
        fire(ODD, new Placed(ID, "first"), new Placed(ID, "reject"), new Placed(ID, "behind"));
        fire(ACME, new Shipped(ID, "first"));
        fire(ODD, new Shipped(ID, "wait"), new Shipped(ID, "behind"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> count("outbox_event") == 0
                        && count("outbox_quarantine") == 1
                        && count("outbox_waiting WHERE error_kind = 'retry-after'") == 2
                        && count("outbox_waiting WHERE reason = 'blocked'") == 3);
    }

    /** These copies stay pending, with their wait or permanent failure in a header. */
    private void withoutRelay() {
        receive(ACME, 1, "first");
        receive(ACME, 2, "wait");
        receive(ODD, 1, "reject");
        receive("initech", 1, "unknown tenant");

        fire(ACME, new Shipped(ID, "pending"));
        Instant later = Instant.now().plus(Duration.ofDays(30));
        fire(ACME, new Overdue(ID, later));
        fire(ODD, new Overdue(ID, later));
    }

    private void fire(String tenant, Object... events) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        Tenants tenants = container.beans().select(Tenants.class).get();
        for (Object event : events) {
            tenants.runAs(
                    tenant,
                    () -> transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(event)));
        }
    }

    /** A record of another application's outbox, with an id that tests can derive. */
    private void receive(String tenant, long sequence, String note) {
        OutboxMessage message = TenantIds.qualify(
                tenant, OutboxMessage.about("order", ID).channel("payments").type("paid").build());
        OutboxEvent event = new OutboxEvent(
                UUID.nameUUIDFromBytes((tenant + " " + sequence).getBytes(UTF_8)),
                message,
                OptionalLong.of(sequence),
                OptionalLong.of(sequence - 1),
                Instant.now(),
                0,
                sequence);
        byte[] json = ("{\"id\":\"" + ID + "\",\"note\":\"" + note + "\"}").getBytes(UTF_8);
        var record = new ConsumerRecord<>("payments", 0, ++offset, message.aggregateId(), json);
        new CloudEventAttributes("/bank")
                .forEach(event, (attribute, value) -> record.headers().add("ce_" + attribute, value.getBytes(UTF_8)));
        record.headers().add("content-type", "application/json".getBytes(UTF_8));
        node.receive(record);
    }

    private int count(String rows) throws SQLException {
        try (Connection connection = container.dataSource().getConnection()) {
            return Sql.verbatim(connection).strings("SELECT id FROM " + rows).size();
        }
    }
}
