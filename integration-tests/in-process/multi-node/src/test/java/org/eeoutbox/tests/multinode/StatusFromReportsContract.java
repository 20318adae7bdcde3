package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes' reports raise no false alarm, and delivery does not depend on them. Runs under the production roles. */
abstract class StatusFromReportsContract extends Releases {

    private static final String BILLING = "orders@billing";
    private static final String MAILER = "orders@mailer";

    @BeforeEach
    void configure() {
        useBroker(Deployed.Source.LOOPBACK);
    }

    @Test
    void aRollingReleaseThatRemovesAConsumerRaisesNoAlarm() {
        Release old = reporting(Placed.class, Billing.class, Mailer.class);
        assertNoAlarm();
        Release next = reporting(Placed.class, Billing.class);
        assertNoAlarm();

        stop(old);

        assertNoAlarm();
        assertThat(row(MAILER).shownState()).isEqualTo("ok");
        assertThat(overview().nodes()).extracting(NodeSummary::state).containsExactly("running", "stopped");
        stop(next);
        assertThat(row(BILLING).cause()).isEqualTo("not-running");
        assertThat(row(MAILER).status().state()).isEqualTo(State.OK);
    }

    @Test
    void aRunningProducerDoesNotHideItsStoppedConsumerAndDoctorOnlyAdvises() throws Exception {
        stop(reporting(Placed.class, Billing.class));
        settings.keySet().removeIf(key -> key.startsWith("mp.messaging.incoming"));
        deploy(Placed.class).node().report();

        assertThat(row(BILLING).status().state()).isEqualTo(State.UNSERVED);
        assertThat(row("orders").shownState()).isEqualTo("degraded");
        assertThat(paste("outboxctl nodes"))
                .containsPattern("running .* publishes orders to kafka:orders")
                .contains("stopped", "ran billing on orders");
        assertThat(paste("outboxctl doctor | grep 'No node runs'")).containsIgnoringCase("advice");
    }

    @Test
    void aConsumerIsOkOnlyWithEvidence() {
        Release release = reporting(Placed.class, Billing.class);
        assertThat(row(BILLING).shownState()).isEqualTo("unknown");

        release.receive(UUID.randomUUID()).join();
        release.node().report();

        assertThat(row(BILLING).shownState()).isEqualTo("ok");
        assertThat(row(BILLING).status().reason()).startsWith("Receiving on 1 node.");
    }

    @Test
    void besideANodeThatDoesNotReportTheStateIsUnknown() throws SQLException {
        Release older = deploy(Placed.class, Billing.class);
        older.node().stopHeartbeats();
        database.execute("DELETE FROM outbox_node_consumer");

        stop(reporting(Placed.class, Billing.class));

        assertNoAlarm();
        assertThat(row(BILLING).shownState()).isEqualTo("unknown");
        assertThat(overview().nodes()).extracting(NodeSummary::state).containsExactly("unreported", "stopped");
        stop(older);
        assertThat(row(BILLING).cause()).isEqualTo("not-running");
    }

    @Test
    void restartsThatFailBeforeTheirFirstReportLeaveTheConsumerUnserved() throws SQLException {
        stop(reporting(Placed.class, Billing.class));
        database.execute("UPDATE outbox_report SET seen_at = seen_at - INTERVAL '5' MINUTE");

        stop(deployIdle(Placed.class, Billing.class));
        assertThat(row(BILLING).status().state())
                .as("after a failed deployment")
                .isEqualTo(State.UNSERVED);

        deployIdle(Placed.class, Billing.class);
        assertThat(row(BILLING).status().state())
                .as("with the rows that a kill leaves")
                .isEqualTo(State.UNSERVED);
    }

    @ParameterizedTest
    @CsvSource({"mp.messaging.connector.smallrye-kafka.group.id, mail", "outbox.source, /mail"})
    void anotherApplicationWithACommonConsumerDoesNotHideAStoppedOne(String key, String value) {
        Release billing = reporting(Placed.class, Billing.class, Mailer.class);
        settings.put(key, value);
        reporting(Placed.class, Mailer.class);

        stop(billing);

        assertThat(row(BILLING).cause()).isEqualTo("not-running");
        assertThat(row(BILLING).status().state()).isEqualTo(State.UNSERVED);
        assertThat(row(MAILER).status().state()).isEqualTo(State.OK);
    }

    @Test
    void blueAndGreenWithoutASourceAreOneApplication() throws SQLException {
        settings.remove("outbox.source");
        Release blue = reporting(Placed.class, Billing.class, Mailer.class);
        database.execute("UPDATE outbox_node_consumer SET application = 'shop-blue'");
        reporting(Placed.class, Billing.class);

        stop(blue);

        assertNoAlarm();
    }

    @Test
    void aSilentNodeIsNotCalledStoppedAndGetsNoForget() throws SQLException {
        reporting(Placed.class, Billing.class).node().stopHeartbeats();
        database.execute(
                "UPDATE outbox_report SET seen_at = seen_at - INTERVAL '2' MINUTE",
                "UPDATE outbox_node SET seen_at = seen_at - INTERVAL '2' MINUTE");

        assertThat(row(BILLING).status().reason()).contains("has been silent for 2 min", "check its pool");
        assertThat(row(BILLING).suggestions()).isEmpty();
    }

    @Test
    void aStoppedConsumerGetsNoForgetOrDiscardWhileItMayBeRedeployed() throws SQLException {
        stop(reporting(Placed.class, Billing.class));
        assertThat(row(BILLING).suggestions()).isEmpty();

        keepStoppedFor(29);
        assertThat(row(BILLING).cause()).isEqualTo("not-running");
        assertThat(row(BILLING).status().reason())
                .contains("Start its application")
                .doesNotContain("forget");
        assertThat(row(BILLING).suggestions()).isEmpty();

        keepStoppedFor(2);
        assertThat(row(BILLING).status().reason()).contains("forget");
        assertThat(row(BILLING).suggestions().get(0).command())
                .startsWith("outboxctl forget orders --consumer billing");
    }

    @Test
    void aBrokerThatRefusesEverySendIsNamedUntilItAcceptsOne() throws SQLException {
        Release release = reporting(Placed.class, Billing.class);
        release.node().refusal = new ConnectException("Connection refused.");
        release.fire(List.of(new Placed("1"), new Placed("2"), new Placed("3")));

        Deployed.eventually(() -> {
            release.node().report();
            return row("orders").cause().equals("publishing-fails");
        });
        assertThat(row("orders").status().reason()).contains("cannot publish: ConnectException");

        release.node().refusal = null;
        assertThat(effects("billing")).hasSize(3);
        release.node().report();
        assertNoAlarm();
    }

    @Test
    void aWrongNodesEventsReachTheGaugeUntilTheyAreReplayed() throws Exception {
        Release server = reporting(Placed.class, Billing.class);
        server.node().stopHeartbeats();
        Release laptop = withoutConnector();
        laptop.fire(List.of(new Placed("1")));
        awaitDrained();
        server.node().report();
        assertThat(server.gauge("outbox.missed.events")).isZero();

        stop(laptop);
        server.node().report();
        assertThat(server.gauge("outbox.missed.events")).isEqualTo(1);

        paste(row("orders").suggestions().get(0).command().replace("--dry-run", "--yes"));
        server.node().report();
        assertThat(server.gauge("outbox.missed.events")).isZero();
    }

    @Test
    void onlyALaterNodeShowsThatAWholeChannelWasRemoved() {
        reporting(Placed.class, Mailer.class);
        stop(reporting(Placed.class, Mailer.class, Sold.class, SalesBilling.class));
        assertThat(row("sales@billing").cause()).isEqualTo("not-running");

        reporting(Placed.class, Mailer.class);

        assertNoAlarm();
    }

    @Test
    void aNodeThatMayNoLongerReportDeliversAndIsNotTakenForDead() throws SQLException {
        Release release = reporting(Placed.class, Billing.class);
        database.execute(
                "REVOKE INSERT, UPDATE ON outbox_report FROM outbox_relay",
                "UPDATE outbox_report SET seen_at = seen_at - INTERVAL '1' HOUR",
                "UPDATE outbox_subscription SET seen_at = seen_at - INTERVAL '1' HOUR");
        try {
            release.node().report();
            assertDelivers(release);
            assertNoAlarm();
            assertThat(overview().nodes()).extracting(NodeSummary::state).containsExactly("unreported");
        } finally {
            database.execute("GRANT INSERT, UPDATE ON outbox_report TO outbox_relay");
        }
    }

    @Test
    void aKilledNodeIsSilentWhileItsLastHeartbeatStillCounts() throws SQLException {
        reporting(Placed.class, Billing.class).node().stopHeartbeats();
        database.execute(
                "UPDATE outbox_report SET seen_at = CURRENT_TIMESTAMP - INTERVAL '61' SECOND",
                "UPDATE outbox_node SET seen_at = CURRENT_TIMESTAMP - INTERVAL '46' SECOND");

        assertThat(overview().nodes()).extracting(NodeSummary::state).containsExactly("silent");
    }

    @Test
    void lockedReportsHoldUpNeitherDeliveryNorTheStop() throws SQLException {
        Release release = reporting(Placed.class, Billing.class);
        try (Connection session = database.operator.getConnection()) {
            session.setAutoCommit(false);
            Sql.verbatim(session).update("DELETE FROM outbox_report");
            release.node().advance(Liveness.NODE_RENEWAL);
            release.node().startReports();

            assertDelivers(release);
            stop(release);
        }
    }

    @Test
    void anOperatorWithTheOldRoleStillGetsTheStatus() throws SQLException {
        stop(reporting(Placed.class, Billing.class));
        database.execute("REVOKE SELECT ON outbox_node FROM outbox_operator");
        try {
            assertNoAlarm();
            assertThat(row(BILLING).shownState()).isEqualTo("unknown");
        } finally {
            database.execute("GRANT SELECT ON outbox_node TO outbox_operator");
        }
    }

    @Test
    void onlyAConsumerThatIsGoneCanBeForgotten() {
        OutboxOperations operations = new OperationsDatabase(database.operator, database.schema).as("olga");
        Release release = reporting(Placed.class, Billing.class, Mailer.class);
        assertThat(operations.forgetConsumer("orders", "billing", Deployed.WHY).explanation())
                .contains("still runs on");
        stop(release);
        assertThat(operations.forgetConsumer("orders", "biling", Deployed.WHY).done())
                .isFalse();
        assertThat(operations
                        .forgetConsumer("orders", "mailer", Deployed.WHY.asDryRun())
                        .done())
                .isTrue();

        assertThat(operations.forgetConsumer("orders", "billing", Deployed.WHY).done())
                .isTrue();

        assertThat(row(BILLING).status().state()).isEqualTo(State.OK);
        assertThat(row(MAILER).cause()).isEqualTo("not-running");
    }

    @Test
    void theReplayOfAWrongNodesEventsIsAdvisedUntilItHasRun() throws Exception {
        stop(losingAnEventToALaptop());
        database.execute(
                "UPDATE outbox_report SET started_at = started_at - INTERVAL '20' MINUTE, seen_at = seen_at - INTERVAL '20' MINUTE",
                "UPDATE outbox_published SET published_at = published_at - INTERVAL '20' MINUTE");
        // Its first report removes those of the nodes that are long gone.
        Release restarted = reporting(Placed.class, Billing.class);
        OutboxOperations operations = new OperationsDatabase(database.operator, database.schema).as("olga");
        EventCriteria all = EventCriteria.in(EventState.PUBLISHED).between(Instant.MIN, Instant.MAX);
        operations.replay(all, Deployed.WHY.asDryRun(), progress -> {});
        for (EventCriteria part :
                List.of(all.type("other"), all.channel("sales"), all.between(Instant.now(), Instant.MAX))) {
            operations.replay(part, Deployed.WHY, progress -> {});
        }
        assertThat(row("orders").cause()).isEqualTo("replay-needed");
        assertThat(row("orders").shownState()).isEqualTo("degraded");

        paste(row("orders").suggestions().get(0).command().replace("--dry-run", "--yes"));

        assertThat(effects("billing")).containsExactly("billing 1");
        assertThat(restarted.node().sentToBroker).hasSize(1);
        assertThat(row("orders").cause()).isEqualTo("none");
    }

    @Test
    void noReplayIsAdvisedOnceTheHistoryHasExpired() throws SQLException {
        losingAnEventToALaptop();
        assertThat(row("orders").cause()).isEqualTo("replay-needed");

        database.execute("DELETE FROM outbox_published");

        assertThat(row("orders").cause()).isEqualTo("none");
    }

    @Test
    void aFinishedMoveToABrokerNeedsNoReplay() throws SQLException {
        Release old = withoutConnector();
        assertDelivers(old);
        reporting(Placed.class, Billing.class);

        stop(old);

        assertThat(row("orders").cause()).isEqualTo("none");
    }

    /** Returns the sound node. The laptop has stopped. */
    private Release losingAnEventToALaptop() {
        Release server = reporting(Placed.class, Billing.class);
        server.node().stopHeartbeats();
        Release laptop = withoutConnector();
        laptop.fire(List.of(new Placed("1")));
        awaitDrained();
        stop(laptop);
        return server;
    }

    private Release withoutConnector() {
        settings.keySet().removeIf(key -> key.startsWith("mp.messaging."));
        Release release = reporting(Placed.class, Billing.class);
        configure();
        return release;
    }

    private Release reporting(Class<?>... beans) {
        Release release = deploy(beans);
        release.node().report();
        Deployed.eventually(
                () -> !database.strings("SELECT consumer FROM outbox_consumer").isEmpty());
        return release;
    }

    private void assertDelivers(Release release) throws SQLException {
        release.fire(List.of(new Placed("1"), new Placed("2")));
        assertThat(effects("billing")).containsExactlyInAnyOrder("billing 1", "billing 2");
    }

    private void assertNoAlarm() {
        assertThat(overview().rows())
                .isNotEmpty()
                .allMatch(row -> row.status().state() == State.OK && row.cause().equals("none"));
        assertThat(logged("OUTBOX-229")).isEmpty();
    }
}
