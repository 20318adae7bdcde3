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
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link ValueShop} on the released code. One event has a null, and the other's copy needs row format 4. */
public final class ValueRecorder {

    private ValueRecorder() {}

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
                    Deployment.of(ValueShop.class).change(List.of(ValueShop.class), List.of()),
                    Map.of("outbox.shards", "8", "outbox.retention", "P7D", "outbox.source", "shop"));
            try (Node node = new Node(container.beans())) {
                ValueShop.Placed withNull = new ValueShop.Placed();
                withNull.id = "null";
                withNull.coupon = null;
                Demarcation transaction = container.beans().select(Demarcation.class).get();
                transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(withNull));
                transaction.run(() -> CDI.current().select(Outbox.class).get().append(withLongHeaders()));
                awaitRows(container, "outbox_waiting WHERE attempts > 0", 2);
                awaitRows(container, "outbox_waiting WHERE format = 4", 1);
                awaitRows(container, "outbox_published WHERE channel = 'orders'", 2);
            }
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-values.sql"), SqlDump.of(name, connection));
            }
        }
    }

    /** The headers that parking adds take this event's copy over the limit. */
    private static OutboxMessage withLongHeaders() {
        return OutboxMessage.about("order", "long")
                .channel("orders")
                .type("placed")
                .json("{\"id\":\"long\",\"coupon\":\"SPRING\"}")
                .header("trace", "x".repeat(65_500))
                .build();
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
