package org.eeoutbox.jpa.capture;

import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.spi.CDI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.Rollouts;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.copies.JdbcCallJournal;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link OutageShop} on the released code, and records the tables as a further crash during a rolling release would leave them. */
public final class CrashRecorder {

    private final Container container;

    private CrashRecorder(Container container) {
        this.container = container;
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
                    Deployment.of(OutageShop.class).change(List.of(OutageShop.class), List.of()),
                    Map.of("outbox.shards", "8", "outbox.retention", "P7D"));
            CrashRecorder recorder = new CrashRecorder(container);
            OutageShop.trackingService = new CountDownLatch(1);
            recorder.prepareAnEarlierCrash();
            try (Node node = new Node(container.beans())) {
                recorder.awaitRows("outbox_published WHERE channel = 'shipments'", 2);
                recorder.missANewConsumer();
                recorder.awaitRows("outbox_served WHERE channel = 'shipments'", 1);
                Files.write(directory.resolve(name + "-crash.sql"), recorder.snapshot(name));
                OutageShop.trackingService.countDown();
            }
        }
    }

    /** A node has died during a recorded call, and an operator has discarded the second of its three pending events. */
    private void prepareAnEarlierCrash() throws SQLException {
        container.beans().select(OutboxStore.class).get().open(Set.of("shipments"));
        for (int number = 1; number <= 3; number++) {
            fire(new OutageShop.Shipped("hanging", number));
        }
        Schema schema = new Schema(container.dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        SqlRunner runner = schema.runner(container.dataSource());
        JdbcCallJournal journal = new JdbcCallJournal(runner);
        UUID deadNode = new UUID(1, 1);
        journal.renew(deadNode, Set.of("orders", "shipments"));
        journal.begin(new UUID(2, 2), deadNode, 1);
        OutboxOperations operations = new OperationsDatabase(container.dataSource(), schema).as("Zoë");
        UUID second = runner.read(sql -> sql.list(row -> sql.uuid(row, "id"), "SELECT id FROM outbox_event ORDER BY occurred_at"))
                .get(1);
        operations.discardUnpublished(EventCriteria.in(EventState.PENDING).id(second), Intent.because("wrong"), progress -> {});
    }

    /** A newer node announces the consumer audit, which this one lacks. */
    private void missANewConsumer() {
        awaitRows("outbox_rollout", 4);
        List<Rollouts.Interest> newer = List.of("tracking", "mail", "audit").stream()
                .map(consumer -> new Rollouts.Interest(new Rollouts.Events("shipments", "shipped"), consumer, true))
                .toList();
        container.beans().select(Rollouts.class).get().announce(newer, null, System.nanoTime());
        fire(new OutageShop.Shipped("diverted", 1));
        awaitRows("outbox_published WHERE channel = 'shipments'", 3);
        awaitRows("outbox_rollout WHERE missed_until IS NOT NULL", 1);
    }

    /** The node is still running, so all tables are read in one transaction. */
    private List<String> snapshot(String name) throws Exception {
        Database.Login login = Database.login;
        try (Connection connection = DriverManager.getConnection(login.url(), login.user(), login.password())) {
            connection.setTransactionIsolation(
                    name.equals("h2") ? Connection.TRANSACTION_SERIALIZABLE : Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            return SqlDump.of(name, connection);
        }
    }

    private void fire(Object event) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(event));
    }

    private void awaitRows(String rows, int count) {
        await().atMost(Duration.ofMinutes(2)).until(() -> count(rows) == count);
    }

    private int count(String rows) throws SQLException {
        try (Connection connection = container.dataSource().getConnection()) {
            return Sql.verbatim(connection).strings("SELECT 1 FROM " + rows).size();
        }
    }
}
