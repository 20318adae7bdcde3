package org.eeoutbox.jpa.capture;

import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.spi.CDI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

/** Runs {@link UntriedShop} on the released code. An order's id says what became of its first event. */
public final class UntriedRecorder {

    private UntriedRecorder() {}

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
                    Deployment.of(UntriedShop.class).change(List.of(UntriedShop.class), List.of()),
                    Map.of("outbox.shards", "8", "outbox.retention", "P7D", "outbox.source", "shop"));
            try (Node node = new Node(container.beans())) {
                fire(container, new UntriedShop.Changed("quarantined", 1));
                fire(container, new UntriedShop.Changed("failed-change", 1));
                fire(container, new UntriedShop.Paid("failed-payment", 1));
                awaitRows(container, "outbox_quarantine", 1);
                awaitRows(container, "outbox_waiting WHERE attempts > 0", 2);
                for (String id : List.of("quarantined", "failed-change", "failed-payment")) {
                    fire(container, new UntriedShop.Paid(id, 2));
                    fire(container, new UntriedShop.Changed(id, 3));
                }
                awaitRows(container, "outbox_published WHERE channel = 'orders'", 9);
            }
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-untried.sql"), SqlDump.of(name, connection));
            }
        }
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
