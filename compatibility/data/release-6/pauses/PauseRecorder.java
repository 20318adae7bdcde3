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
import java.util.function.Supplier;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link PauseShop} on the released code, and pauses some of its consumers. */
public final class PauseRecorder {

    private static final Intent WHY = Intent.because("é 漢 🎉");

    private final Container container;
    private final OutboxOperations operations;

    private PauseRecorder(Container container) {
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
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(PauseShop.class).change(List.of(PauseShop.class), List.of()),
                    Map.of("outbox.shards", "8", "outbox.retention", "P7D"));
            PauseRecorder recorder = new PauseRecorder(container);
            try (Node node = new Node(container.beans())) {
                recorder.failOrders();
                recorder.pause(node);
                recorder.fireWhilePaused();
            }
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-pauses.sql"), SqlDump.of(name, connection));
            }
        }
    }

    private void failOrders() {
        for (String id : List.of("billing-retry", "billing-quarantined", "shipping-retry", "shipping-quarantined")) {
            fire(new PauseShop.Placed(id, 1));
            fire(new PauseShop.Placed(id, 2));
        }
        awaitRows("outbox_waiting WHERE failed_consumer IS NOT NULL AND attempts = 1", 2);
        awaitRows("outbox_quarantine WHERE failed_consumer IS NOT NULL", 2);
        awaitRows("outbox_waiting WHERE reason = 'blocked'", 4);
    }

    /** Mail's pause has ended, and the others last. */
    private void pause(Node node) {
        awaitRows("outbox_subscription", 6);
        done(operations.pauseConsumer("shipments", "mail", WHY));
        done(operations.resumeConsumer("shipments", "mail", WHY));
        done(operations.pauseConsumer("shipments", "tracking", WHY));
        done(operations.pauseConsumer("accounts", "archive", WHY));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.isPaused("shipments", "tracking") && node.isPaused("accounts", "archive"));
    }

    /** The shipments are parked for tracking, and so are scheduled events that come due. The invoices stay pending. */
    private void fireWhilePaused() {
        for (int number = 1; number <= 3; number++) {
            fire(new PauseShop.Invoiced("held", number));
            fire(new PauseShop.Shipped("parked", number));
            fire(new PauseShop.Overdue("due", number, Instant.now().plusSeconds(number)));
        }
        awaitRows("outbox_published WHERE channel = 'shipments'", 6);
    }

    private void fire(Object event) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(event));
    }

    private static void done(Outcome outcome) {
        if (!outcome.done()) {
            throw new IllegalStateException(outcome.explanation());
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
