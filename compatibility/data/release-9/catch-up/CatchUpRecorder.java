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
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.MissedEvents.Events;
import org.eeoutbox.internal.consumer.MissedEvents.Interest;
import org.eeoutbox.internal.consumer.MissedEvents.Transport;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.rollout.JdbcMissedEvents;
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

/** Runs {@link CatchUpShop} on the released code. An aggregate's id names the state of its request to catch up. */
public final class CatchUpRecorder {

    private final Container container;
    private final OutboxOperations operations;

    private CatchUpRecorder(Container container) {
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
        try (Container container = deployWithout(List.of(CatchUpShop.Audit.class));
                Node node = new Node(container.beans())) {
            new CatchUpRecorder(container).publish();
        }
        try (Container container = deployWithout(List.of())) {
            CatchUpRecorder recorder = new CatchUpRecorder(container);
            try (Node node = new Node(container.beans())) {
                recorder.catchUpWithRelay();
                node.stopRelay();
                recorder.catchUp("pending", 3);
            }
            recorder.missFurtherConsumers();
            try (Connection connection = container.dataSource().getConnection()) {
                Files.write(directory.resolve(name + "-catch-up.sql"), SqlDump.of(name, connection));
            }
        }
    }

    private static Container deployWithout(List<Class<?>> excluded) throws Exception {
        Container container = new Container();
        container.start(
                Deployment.of(CatchUpShop.class).change(List.of(CatchUpShop.class), excluded),
                Map.of("outbox.shards", "8", "outbox.retention", "P7D"));
        return container;
    }

    private void publish() {
        for (String id : List.of("done", "retry", "quarantined")) {
            fire(new CatchUpShop.Changed(id, 1));
        }
        for (int number = 1; number <= 3; number++) {
            fire(new CatchUpShop.Changed("pending", number));
        }
        awaitRows("outbox_published", 6);
    }

    private void catchUpWithRelay() {
        awaitRows("outbox_consumer", 2);
        for (String id : List.of("done", "retry", "quarantined")) {
            catchUp(id, 1);
        }
        awaitRows("outbox_published", 7);
        awaitRows("outbox_waiting WHERE attempts = 1", 1);
        awaitRows("outbox_quarantine", 1);
    }

    /** Stores a gap with each remedy that is new in this release. Each has a channel of its own. */
    private void missFurtherConsumers() {
        miss("local", Transport.LOCAL, Set.of());
        miss("stores", Transport.LOCAL, Set.of());
        miss("ordered", Transport.LOOPBACK, Set.of());
        miss("broker", Transport.BROKER, Set.of());
        miss("gained", Transport.LOCAL, Set.of("Mail"));
        awaitRows("outbox_rollout WHERE missed_until IS NOT NULL", 5);
    }

    /** An older node delivers an event after a newer one has announced the consumer mail. */
    private void miss(String channel, Transport transport, Set<String> namesWithoutInbox) {
        Schema schema = new Schema(container.dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        JdbcMissedEvents table = new JdbcMissedEvents(
                schema.runner(container.dataSource()),
                true,
                () -> channel.equals("stores"),
                consumer -> channel.equals("ordered"));
        Events events = new Events(channel, "changed");
        Interest billing = new Interest(events, "billing", true, transport, Set.of());
        for (String name : namesWithoutInbox) {
            table.announce(List.of(new Interest(events, name, false, transport, Set.of())), null, secondsAgo(30));
        }
        Instant older = table.announce(List.of(billing), null, secondsAgo(20));
        table.announce(List.of(billing, new Interest(events, "mail", true, transport, namesWithoutInbox)), null, secondsAgo(10));
        table.compare(List.of(billing), older, Map.of(events, System.nanoTime()));
    }

    private static long secondsAgo(int seconds) {
        return System.nanoTime() - Duration.ofSeconds(seconds).toNanos();
    }

    private void fire(Object event) {
        Demarcation transaction = container.beans().select(Demarcation.class).get();
        transaction.run(() -> CDI.current().getBeanManager().getEvent().fire(event));
    }

    private void catchUp(String aggregate, int events) {
        EventCriteria criteria = EventCriteria.in(EventState.PUBLISHED)
                .channel("orders")
                .aggregateId(aggregate)
                .between(Instant.EPOCH, Instant.now());
        BulkOutcome outcome = operations.catchUp(criteria, "audit", Intent.because("é 漢 🎉"), progress -> {});
        if (outcome.done() != events) {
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
