package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.UUID;
import org.eeoutbox.internal.log.Release;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.tests.multinode.Deployed.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases and rollbacks of consumers with parking, without an operator's help. */
abstract class RollingReleaseContract extends RollingReleases {

    @Tag("guard")
    @ParameterizedTest
    @CsvSource({"LOCAL, 1, warn", "LOCAL, 10, warn", "LOOPBACK, 10, reject"})
    void newConsumersGetEveryEventInOrder(Source source, String batchSize, String order) throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.batch-size", batchSize);
        Release old = start(Ledger.class);
        settings.put("outbox.inbox.mailer.order", order);
        Release next = start(Ledger.class, Mails.class, Prints.class);

        deliverOn(old, next, old, next);

        assertSteps("ledger", 1, 3, 5, 7);
        assertSteps("mailer", 1, 3, 5, 7);
        assertSteps("printer", 1, 3, 5, 7);
        assertNothingToDo(old, next);
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, 1", "LOCAL, 10", "LOOPBACK, 1"})
    void aFurtherMethodGetsEveryEventInOrder(Source source, String batchSize) throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.batch-size", batchSize);
        Release old = start(Ledger.class, Mails.class);
        Release next = start(Ledger.class, Mails.class, LedgerOfPayments.class);

        deliverOn(old, old, next);

        assertSteps("ledger", 1, 2, 3, 4, 5, 6);
        assertSteps("mailer", 1, 3, 5);
        assertNothingToDo(old, next);
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, auto", "LOOPBACK, auto", "LOOPBACK, fail"})
    void aTypeThatOnlyAnotherNodeTakesIsNeitherSkippedNorFailed(Source source, String unknownTypes)
            throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.unknown-types", unknownTypes);
        Release old = start(Mails.class);
        Release next = start(Mails.class, LedgerOfPayments.class);

        deliverOn(old);
        Deployed.eventually(() -> effectsOf("mailer ").size() == ORDERS.size());
        assertThat(unpublished()).containsOnly("orders@ledger");
        next.node().startHeartbeats();

        assertSteps("ledger", 2);
        assertThat(logged("OUTBOX-329")).isEmpty();
        assertThat(logged("OUTBOX-322")).isEmpty();
    }

    @Test
    void anEventThatFailedForItsUnknownTypeIsKeptUntilANodeWithItsConsumerRetriesIt() throws SQLException {
        settings.put("outbox.consumer.orders.unknown-types", "fail");
        settings.put("outbox.consumer.orders.attempts.max", "1");
        OutboxOperations operations = new OperationsDatabase(database.operator, database.schema).as("olga");
        Release old = start(Mails.class);
        deliverOn(old);
        awaitDrained();
        Release next = start(Mails.class, LedgerOfPayments.class);

        operations.republish(EventCriteria.in(EventState.QUARANTINED), Deployed.WHY, progress -> {});
        awaitDrained();
        stop(old);
        next.node().startHeartbeats();
        operations.republish(EventCriteria.in(EventState.QUARANTINED), Deployed.WHY, progress -> {});

        assertSteps("ledger", 2);
    }

    @Test
    void anEventIsNotSettledWhileItsCopyCannotBeStored() throws SQLException {
        Release old = start(Ledger.class);
        Release next = start(Ledger.class, Mails.class);
        database.execute("ALTER TABLE outbox_event ADD CONSTRAINT no_copies CHECK (channel <> 'orders@mailer')");
        try {
            old.fire(ORDERS.stream().map(order -> new Changed(order, 1)).toList());
            old.node().startHeartbeats();
            Deployed.eventually(
                    () -> logged("OUTBOX-").stream().anyMatch(line -> line.contains("OutboxStoreException")));
            assertThat(unpublished()).hasSize(ORDERS.size()).containsOnly("orders");
        } finally {
            database.execute("ALTER TABLE outbox_event DROP CONSTRAINT no_copies");
        }

        next.node().startHeartbeats();

        assertSteps("mailer", 1);
        assertSteps("ledger", 1);
    }

    @Test
    void anOldNodeThatRestartsDuringTheReleaseStillParks() throws SQLException {
        Release old = start(Ledger.class);
        Release next = start(Ledger.class, Mails.class);
        deliverOn(old);
        stop(old);
        Release restarted = start(Ledger.class);

        deliverOn(restarted, next);

        assertSteps("mailer", 1, 3, 5);
        assertNothingToDo(restarted, next);
    }

    @Test
    void aNodeWithoutHeartbeatsLearnsOfTheNewConsumerBeforeItsNextCall() throws SQLException {
        useBroker(Source.CONNECTOR);
        Node.lease = Duration.ofSeconds(4); // Longer than a start takes by itself.
        Release old = deployIdle(Billing.class);
        deploy(Billing.class, Mailer.class);

        old.receive(UUID.randomUUID()).join();

        assertThat(effects("mailer")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void removingAConsumerAndAMethodLeavesNothingBehind(Source source) throws SQLException {
        useBroker(source);
        Release old = start(Ledger.class, LedgerOfPayments.class, Mails.class);
        Release next = start(Ledger.class);
        deliverOn(old, next);

        stop(old, GRACE);
        deliverOn(next);

        assertSteps("mailer", 1, 3);
        assertSteps("ledger", 1, 2, 3, 4, 5);
        assertNothingToDo(next);
    }

    @Test
    void aConsumerThatReturnsInPlaceOfAnotherOneGetsEveryEventAndSoDoesTheOther() throws SQLException {
        stop(start(Journal.class));
        Release old = start(Ledger.class);
        Release next = start(Journal.class);

        deliverOn(old, next, old);
        next.node().startHeartbeats();

        assertSteps("ledger", 1, 3, 5);
        assertSteps("journal", 1, 3, 5);
    }

    @Test
    void theCopiesForAVanishedNodeAreBoundedAndOneCommandRemovesThem() throws Exception {
        Release server = start(Ledger.class);
        start(Ledger.class, LedgerOfPayments.class, Mails.class);
        deliverOn(server);
        for (int i = 0; i < 3; i++) {
            server.check();
            server.node().awaitHeartbeats(10);
        }
        assertThat(logged("OUTBOX-333"))
                .as("while the other node counts as running")
                .isEmpty();

        database.execute(
                "UPDATE outbox_node SET seen_at = seen_at - INTERVAL '2' MINUTE",
                "UPDATE outbox_report SET seen_at = seen_at - INTERVAL '2' MINUTE");
        server.check();
        server.check();
        deliverOn(server, server);
        Deployed.eventually(() -> unpublished().equals(Collections.nCopies(ORDERS.size(), "orders@mailer")));
        server.node().report();
        database.execute("UPDATE outbox_event SET occurred_at = " + now() + " - INTERVAL '11' SECOND");
        assertThat(row("orders@mailer").status().reason()).contains("wait for a node that has this consumer");
        database.execute("UPDATE outbox_event SET occurred_at = occurred_at - INTERVAL '2' HOUR");

        assertThat(row("orders@mailer").cause()).isEqualTo("consumer-removed");
        paste(row("orders@mailer").suggestions().get(0).command().replace("--dry-run", "--yes"));
        assertSteps("ledger", 1, 3, 5);
        assertNothingToDo(server);
        assertThat(logged("OUTBOX-369")).first().asString().contains("order.paid", "'ledger'");
        assertThat(logged("OUTBOX-362")).isEmpty();
    }

    @Test
    @Tag("guard")
    void anotherApplicationOnALocalChannelGetsEveryEventAlsoAcrossItsRestart() throws SQLException {
        Release web = startAs("web", Ledger.class);
        Release worker = startAs("worker", Mails.class);
        deliverOn(web, worker);
        stop(worker);
        deliverOn(web);
        stop(web);
        web = startAs("web", Ledger.class);
        deliverOn(web);

        worker = startAs("worker", Mails.class);
        deliverOn(worker);
        web.node().startHeartbeats();

        assertSteps("ledger", 1, 3, 5, 7, 9);
        assertSteps("mailer", 1, 3, 5, 7, 9);
        assertNothingToDo(web, worker);
    }

    @Test
    void itsOwnNextReleaseOrForgetEndsTheCopies() throws Exception {
        Release web = startAs("web", Ledger.class);
        stop(startAs("worker", Mails.class, Prints.class));
        stop(startAs("worker", Mails.class));
        deliverOn(web);
        assertThat(unpublished()).containsOnly("orders@mailer");

        assertThat(row("orders@mailer").suggestions()).isEmpty();
        keepStoppedFor(31);
        paste(row("orders@mailer").suggestions().get(0).command().replace(" --dry-run", ""));
        web.check();
        deliverOn(web);

        assertThat(unpublished()).hasSize(ORDERS.size());
    }

    @Test
    void aNodeThatCannotKnowTheOthersKeepsSuchCopies() throws SQLException {
        database.execute("REVOKE SELECT ON outbox_node_consumer FROM outbox_relay");
        try {
            Release old = start(Ledger.class);
            Release canary = start(Ledger.class, FailingLedgerOfPayments.class);
            deliverOn(canary);
            canary.node().stopHeartbeats();

            old.node().startHeartbeats();

            Deployed.eventually(
                    () -> database.strings("SELECT id FROM outbox_waiting WHERE error_kind = 'unknown-type'")
                                    .size()
                            == ORDERS.size());
        } finally {
            database.execute("GRANT SELECT ON outbox_node_consumer TO outbox_relay");
        }
    }

    /** The clock does not advance, so an event that waited for the canary's queue would wait for good. */
    @Test
    void anOldNodeDoesNotWaitForTheCopiesOfACanary() throws SQLException {
        Release old = start(Ledger.class, Mails.class);
        Release canary = start(Ledger.class, Mails.class, LedgerOfPayments.class);
        deliverOn(old);
        old.node().frozenAt = old.node().nanoTime();

        deliverOn(old);

        old.node().frozenAt = null;
        canary.node().startHeartbeats();
        assertSteps("ledger", 1, 2, 3, 4);
    }

    @Test
    void aReplayKeepsNoEventOfADroppedTypeThatTheInboxHas() throws SQLException {
        useBroker(Source.LOOPBACK);
        Release old = start(Ledger.class, LedgerOfPayments.class);
        deliverOn(old);
        stop(old);
        deploy(Changed.class, Ledger.class);

        EventCriteria history = EventCriteria.in(EventState.PUBLISHED).between(Instant.EPOCH, Instant.MAX);
        new OperationsDatabase(database.operator, database.schema)
                .as("olga")
                .replay(history, Deployed.WHY, progress -> {});

        assertSteps("ledger", 1, 2);
    }

    @Test
    void eventsBehindAHealthyCatchUpAreOk() throws SQLException {
        Release first = start(Ledger.class);
        deliverOn(first);
        stop(first);
        Release next = start(Ledger.class, Mails.class);
        EventCriteria history =
                EventCriteria.in(EventState.PUBLISHED).channel("orders").between(Instant.EPOCH, Instant.MAX);
        new OperationsDatabase(database.operator, database.schema)
                .as("olga")
                .catchUp(history, "mailer", Deployed.WHY, progress -> {});
        database.execute("UPDATE outbox_waiting SET available_at = available_at + INTERVAL '1' HOUR");

        deliverOn(next);
        Deployed.eventually(() -> database.strings("SELECT id FROM outbox_waiting WHERE error_kind = 'retry-after'")
                        .size()
                == ORDERS.size());
        next.node().stopHeartbeats();

        assertThat(row("orders@mailer").shownState()).isEqualTo("ok");
        assertThat(row("orders@mailer").status().reason()).startsWith("A catch-up is running");
    }

    @Test
    void anotherApplicationsGroupGetsNoCopies() throws SQLException {
        useBroker(Source.CONNECTOR);
        Release shop = deploy(Billing.class);
        settings.put(GROUP, "mail");
        deploy(Billing.class, Mailer.class);
        shop.check();

        shop.receive(UUID.randomUUID()).join();

        assertThat(effects("billing")).hasSize(1);
        assertThat(effects("mailer")).isEmpty();
    }

    @Test
    void aCopyIsDeliveredAsItsTenant() throws SQLException {
        Release old = start(Shop.ShopTenants.class, Ledger.class);
        Release next = start(Shop.ShopTenants.class, Ledger.class, Mails.class);

        new Shop.ShopTenants().runAs("acme", () -> deliverOn(old, next));

        awaitDrained();
        assertThat(effectsOf("mailer a ")).containsExactly("1 of acme", "3 of acme");
    }

    @Test
    void aNodeThatMayNotReadTheOthersConsumersReportsTheGap() throws SQLException {
        database.execute("REVOKE SELECT ON outbox_node_consumer FROM outbox_relay, outbox_operator");
        try {
            Release old = start(Ledger.class);
            start(Ledger.class, Mails.class);
            deliverOn(old);
            old.check();

            assertSteps("mailer");
            assertThat(inspection.consumerGaps())
                    .singleElement()
                    .matches(gap -> gap.command().isPresent());
            assertThat(old.gauge("outbox.missed.events")).isEqualTo(1);
            assertThat(overview().nodes()).hasSize(2);
        } finally {
            database.execute("GRANT SELECT ON outbox_node_consumer TO outbox_relay, outbox_operator");
        }
    }
}
