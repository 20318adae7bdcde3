package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.multinode.BatchEndingsContract.execute;
import static org.eeoutbox.tests.multinode.BatchEndingsContract.write;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.BatchEndingsContract.Action;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A consumer's call of the outbox's API fails. That uses an attempt if the consumer is at fault, and none if the tables are. */
@NullMarked
class FailingApiCallsIT {

    /** More than the attempts allow, even if each is repeated for a lost connection. */
    private static final int MANY_CALLS = 5;

    private static final AtomicInteger CALLS = new AtomicInteger();
    private static volatile Action billing = () -> {};

    private static DatabaseServer server;
    private static ProductionDatabase database;
    private static Application application;

    private final Link link = new Link();

    enum Api {
        CANCEL,
        INBOX,
        IDEMPOTENT_BEAN,
        FIRE;

        void call(String id) {
            switch (this) {
                case CANCEL -> bean(OutboxSchedule.class).cancel(Placed.class, id);
                case INBOX -> bean(Inbox.class).process(id, "ledger", () -> {});
                case IDEMPOTENT_BEAN -> bean(Ledger.class).book(id);
                case FIRE -> bean(Shop.Orders.class).fire(List.of(new Placed(id, 2)));
            }
        }
    }

    @ApplicationScoped
    static class Billing {
        @Incoming("orders")
        @Transactional(rollbackOn = Exception.class)
        @Idempotent("billing")
        void placed(Placed event) throws Exception {
            write("billing " + event.quantity());
            if (CALLS.incrementAndGet() <= MANY_CALLS) {
                billing.run();
            }
        }
    }

    @ApplicationScoped
    static class Ledger {
        @Idempotent("ledger")
        void book(@EventId String id) {}
    }

    @BeforeAll
    static void deploy() throws SQLException {
        server = PostgreSqlLatin1IT.startLatin1();
        database = new ProductionDatabase(server);
        Map<String, String> config = Map.of(
                "outbox.source", Node.SOURCE,
                "outbox.shards", Integer.toString(Node.SHARDS),
                "outbox.attempts.max", "1",
                "outbox.attempts.min-delay", "2ms",
                "outbox.attempts.max-delay", "10ms");
        application = new Application(
                database.nodes,
                config,
                List.of(Placed.class, Shop.Orders.class, Billing.class, Shop.Shipping.class, Ledger.class));
    }

    @BeforeEach
    void reset() throws SQLException {
        CALLS.set(0);
        billing = () -> {};
        database.execute(
                "TRUNCATE effect, outbox_event, outbox_waiting, outbox_quarantine, outbox_blocked, outbox_published");
    }

    @AfterAll
    static void stop() {
        application.close();
        database.close();
    }

    @ParameterizedTest
    @EnumSource
    void aCallAfterTheIdleTransactionTimeoutUsesAnAttempt(Api api) throws Exception {
        billing = () -> {
            outlastIdleTimeout();
            api.call("7");
        };

        assertQuarantined();
    }

    @ParameterizedTest
    @EnumSource
    void aCallAfterACaughtSqlErrorUsesAnAttempt(Api api) throws Exception {
        billing = () -> {
            assertThatThrownBy(() -> execute("SELECT 1 / 0")).isInstanceOf(SQLException.class);
            api.call("7");
        };

        assertQuarantined();
    }

    @ParameterizedTest
    @EnumSource
    void anIdThatTheDatabaseRejectsUsesAnAttempt(Api api) throws Exception {
        billing = () -> api.call("漢");

        assertQuarantined();
    }

    @Test
    void anOperationWithAValueThatTheDatabaseRejectsUsesAnAttempt() throws Exception {
        billing = () -> new OperationsDatabase(database.operator, database.schema)
                .as("billing")
                .release(new AggregateKey("orders", "order", "漢"), Deployed.WHY);

        assertQuarantined();
    }

    @ParameterizedTest
    @EnumSource(names = {"CANCEL", "INBOX"})
    void aLockedRowUsesNoAttempt(Api api) throws Exception {
        commit(OutboxMessage.about("order", "7")
                .type("order.placed")
                .channel("orders")
                .unordered()
                .cancellable()
                .availableAt(Instant.parse("2999-01-01T00:00:00Z"))
                .build());
        billing = () -> {
            billing = () -> {};
            try (Connection rival = server.dataSource().getConnection()) {
                rival.setAutoCommit(false);
                Sql.verbatim(rival)
                        .execute(
                                api == Api.CANCEL
                                        ? "DELETE FROM outbox_waiting WHERE aggregateid = '7'"
                                        : "INSERT INTO outbox_inbox (consumer, event_id) VALUES ('ledger', '7')");
                execute("SET LOCAL lock_timeout = 1");
                api.call("7");
            }
        };

        assertDeliveredWithoutParking(() -> {});
        assertThat(CALLS).hasValue(2);
    }

    /** The call fails as after the timeout, but so does the probe of the database that follows on the same thread. */
    @ParameterizedTest
    @EnumSource(names = {"CANCEL", "INBOX"})
    void anOutageUsesNoAttempt(Api api) throws Exception {
        billing = () -> {
            billing = () -> {};
            outlastIdleTimeout();
            link.setCut(true);
            api.call("7");
        };

        try (ConsumerWarnings log = new ConsumerWarnings("org.eeoutbox")) {
            assertDeliveredWithoutParking(() -> {
                eventually(() -> log.lines().stream().anyMatch(line -> line.contains("is unavailable")));
                link.setCut(false);
            });
        }
        assertThat(CALLS).hasValue(2);
    }

    /** The inbox's statement before the call is the outbox's own work, although it runs in the consumer's transaction. */
    @Test
    void aConnectionThatIsLostBeforeTheConsumerRunsUsesNoAttempt() throws Exception {
        database.execute(
                "CREATE SEQUENCE losses",
                "CREATE FUNCTION lose() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN"
                        + " IF nextval('losses') <= 3 THEN RAISE connection_failure; END IF; RETURN NEW; END $$",
                "CREATE TRIGGER lose BEFORE INSERT ON outbox_inbox FOR EACH ROW WHEN (NEW.consumer = 'billing')"
                        + " EXECUTE FUNCTION lose()");

        assertDeliveredWithoutParking(() -> {});
        assertThat(database.strings("SELECT last_value FROM losses")).containsExactly("4");
    }

    private static void outlastIdleTimeout() throws Exception {
        execute("SET LOCAL application_name = 'idler'; SET LOCAL idle_in_transaction_session_timeout = 20");
        eventually(() -> database.strings("SELECT pid FROM pg_stat_activity WHERE application_name = 'idler'")
                .isEmpty());
    }

    private void assertQuarantined() throws Exception {
        deliver(() -> {});

        assertThat(database.strings("SELECT channel || ' ' || attempts FROM outbox_quarantine"))
                .containsExactly("orders@billing 1");
        assertThat(database.strings("SELECT name FROM effect")).containsExactly("shipping 1");
    }

    private void assertDeliveredWithoutParking(Action meanwhile) throws Exception {
        deliver(meanwhile);

        assertThat(database.strings("SELECT name FROM effect")).containsExactlyInAnyOrder("billing 1", "shipping 1");
        assertThat(database.strings("SELECT channel FROM outbox_published")).containsExactly("orders");
    }

    private void deliver(Action meanwhile) throws Exception {
        try (Node node = new Node(application, database.nodes.source(), false, link)) {
            commit(new Placed("42", 1));
            node.startHeartbeats();
            meanwhile.run();
            eventually(() -> database.strings(
                            "SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting WHERE reason <> 'scheduled'")
                    .isEmpty());
        }
    }

    private static void commit(Object event) {
        application.call(() -> {
            bean(Shop.Orders.class).fire(List.of(event));
            return true;
        });
    }

    private static <T> T bean(Class<T> type) {
        return application.beans().select(type).get();
    }
}
