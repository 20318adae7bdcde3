package org.eeoutbox.jpa.capture;

import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.spi.CDI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.presence.JdbcReportWriter;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link ReportShop} on the released code as two applications: a shop with billing, and a worker with audit. */
public final class SourceRecorder {

    private SourceRecorder() {}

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
        try (Container shop = deployWithout(ReportShop.Audit.class, "shop");
                Node node = new Node(shop.beans())) {
            publishTwoEvents(shop, "quarantined");
            awaitRows(shop, "outbox_report WHERE consumer = 'billing'", 1);
        }
        try (Container worker = deployWithout(ReportShop.Billing.class, "/worker");
                Node node = new Node(worker.beans())) {
            awaitRows(worker, "outbox_report WHERE consumer = 'audit'", 1);
            catchUp(worker);
            awaitRows(worker, "outbox_quarantine", 1);
            awaitRows(worker, "outbox_waiting WHERE format = 3 AND attempts = 0", 1);
        }
        try (Container shop = deployWithout(ReportShop.Audit.class, "shop")) {
            try (Node node = new Node(shop.beans())) {
                publishTwoEvents(shop, "parked");
                awaitRows(shop, "outbox_report WHERE consumer = 'billing'", 2);
            }
            reportAFailure(shop);
            try (Connection connection = shop.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-sources.sql"), SqlDump.of(name, connection));
            }
        }
    }

    private static Container deployWithout(Class<?> consumer, String source) throws Exception {
        Container container = new Container();
        container.start(
                Deployment.of(ReportShop.class).change(List.of(ReportShop.class), List.of(consumer)),
                Map.of("outbox.shards", "8", "outbox.retention", "P7D", "outbox.source", source));
        return container;
    }

    private static void publishTwoEvents(Container container, String id) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        for (int number : List.of(1, 2)) {
            transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(new ReportShop.Changed(id, number)));
        }
        awaitRows(container, "outbox_published WHERE channel = 'orders' AND aggregateid = '" + id + "'", 2);
    }

    private static void catchUp(Container container) {
        EventCriteria history =
                EventCriteria.in(EventState.PUBLISHED).channel("orders").between(Instant.EPOCH, Instant.now());
        container
                .beans()
                .select(OperationsDatabase.class)
                .get()
                .as("Zoë")
                .catchUp(history, "audit", Intent.because("new worker"), progress -> {});
    }

    /** Stores the report of a node whose broker is unavailable. */
    private static void reportAFailure(Container container) {
        Schema schema = new Schema(container.dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        new JdbcReportWriter(schema.runner(container.dataSource()), System::nanoTime)
                .write(new NodeReport(
                        UUID.randomUUID(),
                        "4@payments-4",
                        Map.of("payments", "kafka payments"),
                        List.of(),
                        Map.of("payments", new FailureSummary("TimeoutException", null))));
        awaitRows(container, "outbox_report WHERE failure_class = 'TimeoutException'", 1);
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
