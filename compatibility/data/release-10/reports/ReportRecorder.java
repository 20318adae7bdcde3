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
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Calls;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.LongCall;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.report.JdbcReportWriter;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link ReportShop} on the released code. An aggregate's id names the state of its first request to catch up. */
public final class ReportRecorder {

    private final Container container;
    private final OutboxOperations operations;

    private ReportRecorder(Container container) {
        this.container = container;
        this.operations = container.beans().select(OperationsDatabase.class).get().as("Zoë");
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
        try (Container container = deployWithout(List.of(ReportShop.Audit.class), "hold");
                Node node = new Node(container.beans())) {
            new ReportRecorder(container).publish();
        }
        try (Container container = deployWithout(List.of(), "skip");
                Node node = new Node(container.beans())) {
            new ReportRecorder(container).skipARequest();
        }
        try (Container container = deployWithout(List.of(), "hold")) {
            ReportRecorder recorder = new ReportRecorder(container);
            try (Node node = new Node(container.beans())) {
                recorder.catchUpWithRelay();
                node.stopRelay();
                recorder.catchUp("pending");
            }
            recorder.report();
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-reports.sql"), SqlDump.of(name, connection));
            }
        }
    }

    private static Container deployWithout(List<Class<?>> excluded, String onQuarantine) throws Exception {
        Container container = new Container();
        container.start(
                Deployment.of(ReportShop.class).change(List.of(ReportShop.class), excluded),
                Map.of("outbox.shards", "8", "outbox.retention", "P7D", "outbox.channel.orders.on-quarantine", onQuarantine));
        return container;
    }

    private void publish() {
        for (String id : List.of("skipped", "retry", "quarantined", "pending")) {
            fire(new ReportShop.Changed(id, 1));
            fire(new ReportShop.Changed(id, 2));
        }
        awaitRows("outbox_published", 8);
    }

    private void skipARequest() {
        awaitRows("outbox_consumer", 2);
        catchUp("skipped");
        awaitRows("outbox_quarantine", 1);
        awaitRows("outbox_published", 9);
    }

    private void catchUpWithRelay() {
        catchUp("retry");
        catchUp("quarantined");
        awaitRows("outbox_waiting WHERE attempts = 1", 1);
        awaitRows("outbox_quarantine", 2);
        awaitRows("outbox_waiting WHERE format = 3 AND attempts = 0", 2);
    }

    /** Stores the reports of a node that has stopped, and of a running one that fills every column. */
    private void report() {
        ConsumerReport idle = new ConsumerReport("orders", "billing", Intake.LOCAL, Calls.NONE, null);
        ConsumerReport troubled = new ConsumerReport(
                "payments",
                "ledger",
                new Intake(Reception.RECEIVING, 1200L, Duration.ofSeconds(90), Duration.ofSeconds(40)),
                new Calls(new LongCall("Ledger.on", Duration.ofSeconds(30), true), 2, true, true),
                new FailureSummary("SQLException", "22001"));
        report("1@shop-1", List.of(idle)).stopped();
        report("2@shop-2", List.of(idle, troubled));
        awaitRows("outbox_report", 5);
    }

    private JdbcReportWriter report(String node, List<ConsumerReport> consumers) {
        Schema schema = new Schema(container.dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        JdbcReportWriter writer = new JdbcReportWriter(schema.runner(container.dataSource()), System::nanoTime);
        writer.write(new NodeReport(UUID.randomUUID(), node, Map.of("orders", "local"), consumers));
        return writer;
    }

    private void fire(Object event) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(event));
    }

    private void catchUp(String aggregate) {
        EventCriteria criteria = EventCriteria.in(EventState.PUBLISHED)
                .channel("orders")
                .aggregateId(aggregate)
                .between(Instant.EPOCH, Instant.now());
        BulkOutcome outcome = operations.catchUp(criteria, "audit", Intent.because("é 漢 🎉"), progress -> {});
        if (outcome.done() != 2) {
            throw new IllegalStateException(outcome.toString());
        }
    }

    private void awaitRows(String rows, int count) {
        await().atMost(Duration.ofMinutes(1)).until(() -> count(rows) == count);
    }

    private int count(String rows) throws SQLException {
        try (Connection connection = container.dataSource().getConnection()) {
            return Sql.verbatim(connection).strings("SELECT channel FROM " + rows).size();
        }
    }
}
