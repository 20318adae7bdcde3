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
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Database;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;

/** Runs {@link RequestShop} on the released code. An aggregate's id names the state of its request to reprocess. */
public final class RequestRecorder {

    private final Container container;
    private final OutboxOperations operations;

    private RequestRecorder(Container container) {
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
        RequestShop.reset();
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(RequestShop.class).change(List.of(RequestShop.class), List.of()),
                    Map.of("outbox.shards", "8", "outbox.retention", "P7D"));
            try (Node node = new Node(container.beans())) {
                RequestRecorder recorder = new RequestRecorder(container);
                recorder.withRelay();
                node.stopRelay();
                recorder.reprocess("orders", "pending", "billing");
                recorder.reprocess("shipments", "copy", "tracking");
            }
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-requests.sql"), SqlDump.of(name, connection));
            }
        }
    }

    private void withRelay() {
        for (String id : List.of("done", "retry", "quarantined", "pending")) {
            fire(new RequestShop.Placed(id));
        }
        fire(new RequestShop.Shipped("copy"));
        awaitRows("outbox_published", 6);
        awaitRows("outbox_consumer", 2);

        for (String id : List.of("done", "retry", "quarantined")) {
            reprocess("orders", id, "billing");
        }
        awaitRows("outbox_published", 7);
        awaitRows("outbox_waiting WHERE attempts = 1", 1);
        awaitRows("outbox_quarantine", 1);
    }

    private void fire(Object event) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(event));
    }

    private void reprocess(String channel, String aggregate, String consumer) {
        EventCriteria criteria = EventCriteria.in(EventState.PUBLISHED).channel(channel).aggregateId(aggregate);
        UUID id = operations.find(criteria, 1, Optional.empty()).events().get(0).id();
        Outcome outcome = operations.reprocess(id, consumer, Intent.because("é 漢 🎉"));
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
