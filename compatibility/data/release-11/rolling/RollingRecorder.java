package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.spi.CDI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.internal.report.Bottleneck;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Calls;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.report.JdbcReportWriter;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs both versions of {@link RollingShop} on the released code. Only the first delivers, and parks copies for the second. */
public final class RollingRecorder {

    private RollingRecorder() {}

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
        // This node loses its pool without stopping, so the next one takes it for running.
        try (Container container = deployWithout(List.of(), Map.of("outbox.inbox.refunds.order", "reject"))) {
            new Node(container.beans());
            awaitRows(container, "outbox_node_consumer", 5);
        }
        List<Class<?>> added = List.of(
                RollingShop.LedgerOfPayments.class,
                RollingShop.Mailer.class,
                RollingShop.Printer.class,
                RollingShop.Refunds.class);
        try (Container container = deployWithout(added, Map.of());
                Node node = new Node(container.beans())) {
            fire(container, new RollingShop.Changed("a", 1));
            fire(container, new RollingShop.Paid("a", 2));
            fire(container, new RollingShop.Changed("a", 3));
            awaitRows(container, "outbox_published WHERE channel = 'orders'", 3);
            node.receive(returned("announced", 1));
            node.receive(returned("arrived", 2));
            node.stopRelay();
            report(container);
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-rolling.sql"), SqlDump.of(name, connection));
            }
        }
    }

    private static Container deployWithout(List<Class<?>> excluded, Map<String, String> own) throws Exception {
        Map<String, String> config = new HashMap<>(own);
        config.putAll(Map.of("outbox.shards", "8", "outbox.retention", "P7D"));
        Container container = new Container();
        container.start(Deployment.of(RollingShop.class).change(List.of(RollingShop.class), excluded), config);
        return container;
    }

    private static ConsumerRecord<String, byte[]> returned(String type, int number) {
        var record = new ConsumerRecord<>("returns", 0, number, "r", ("{\"number\":" + number + "}").getBytes(UTF_8));
        Map.of(
                        "specversion", "1.0",
                        "id", UUID.randomUUID().toString(),
                        "source", "warehouse",
                        "channel", "returns",
                        "type", type,
                        "aggregatetype", "return",
                        "subject", "r",
                        "sequence", Integer.toString(number),
                        "previoussequence", Integer.toString(number - 1))
                .forEach((name, value) -> record.headers().add("ce_" + name, value.getBytes(UTF_8)));
        return record;
    }

    /** Fills the columns that schema version 10 adds to the reports. */
    private static void report(Container container) {
        ConsumerReport report = new ConsumerReport(
                "payments",
                "ledger",
                new Intake(Reception.RECEIVING, 1200L, Duration.ofSeconds(90), Duration.ZERO, new PartitionShare(2, 6)),
                new Calls(null, 0, true, false, Bottleneck.THREADS),
                null);
        Schema schema = new Schema(container.dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        new JdbcReportWriter(schema.runner(container.dataSource()), System::nanoTime)
                .write(new NodeReport(UUID.randomUUID(), "3@shop-3", Map.of(), List.of(report)));
        awaitRows(container, "outbox_report WHERE partitions_total = 6", 1);
    }

    private static void fire(Container container, Object event) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(event));
    }

    private static void awaitRows(Container container, String rows, int count) {
        await().atMost(Duration.ofMinutes(1)).until(() -> count(container, rows) == count);
    }

    private static int count(Container container, String rows) throws SQLException {
        try (Connection connection = container.dataSource().getConnection()) {
            return Sql.verbatim(connection).strings("SELECT channel FROM " + rows).size();
        }
    }
}
