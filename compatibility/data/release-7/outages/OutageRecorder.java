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
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link OutageShop} on the released code, and records the tables as a crash during the outages would leave them. */
public final class OutageRecorder {

    private final Container container;

    private OutageRecorder(Container container) {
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
            OutageRecorder recorder = new OutageRecorder(container);
            OutageShop.trackingService = new CountDownLatch(1);
            try (Node node = new Node(container.beans())) {
                recorder.divertTracking();
                recorder.openBillingsBreaker();
                Files.write(directory.resolve(name + "-outages.sql"), recorder.snapshot(name));
                OutageShop.trackingService.countDown();
            }
        }
    }

    /** The first event is parked while its call hangs, and the others without a call. */
    private void divertTracking() {
        fire(new OutageShop.Shipped("hanging", 1));
        awaitRows("outbox_published WHERE channel = 'shipments'", 1);
        fire(new OutageShop.Shipped("hanging", 2));
        fire(new OutageShop.Shipped("diverted", 1));
        fire(new OutageShop.Shipped("diverted", 2));
        awaitRows("outbox_published WHERE channel = 'shipments'", 4);
    }

    /** The breaker opens at the sixth aggregate. */
    private void openBillingsBreaker() {
        int fired = 0;
        for (int number = 1; number <= 2; number++) {
            for (int order = 1; order <= 9; order++) {
                fire(new OutageShop.Placed("order-" + order, number));
                awaitRows("outbox_published WHERE channel = 'orders'", ++fired);
            }
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> count("outbox_waiting WHERE error_kind = 'circuit-open'") >= 2);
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
        await().atMost(Duration.ofMinutes(1)).until(() -> count(rows) == count);
    }

    private int count(String rows) throws SQLException {
        try (Connection connection = container.dataSource().getConnection()) {
            return Sql.verbatim(connection).strings("SELECT channel FROM " + rows).size();
        }
    }
}
