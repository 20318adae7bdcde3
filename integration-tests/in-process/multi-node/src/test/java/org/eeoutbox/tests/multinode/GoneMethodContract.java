package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.tests.multinode.Deployed.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the parked events of a method that a rollback has removed. */
abstract class GoneMethodContract extends RollingReleases {

    private static final String COPIES = "orders@ledger";

    /** Enough to open the circuit breaker, after which failures use no attempt. */
    private static final List<String> MANY_ORDERS =
            IntStream.rangeClosed(1, 12).mapToObj(number -> "o" + number).toList();

    @Outboxed(aggregate = "order", type = "order.card", channel = "orders")
    public sealed interface Card {
        @AggregateId
        String order();

        record Charged(String order, int step) implements Card {}

        record Refunded(String order, int step) implements Card {}
    }

    @ApplicationScoped
    static class LedgerOfCharges {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Card.Charged event) {
            Shop.effect("ledger " + event.order() + " " + event.step());
        }
    }

    @ApplicationScoped
    static class FailingLedgerOfRefunds {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Card.Refunded event) {
            throw new IllegalStateException("The canary has a bug.");
        }
    }

    @Tag("guard")
    @ParameterizedTest
    @CsvSource({"LOCAL, canary", "LOCAL, old", "LOOPBACK, canary", "LOOPBACK, old"})
    void failedEventsWaitUntilTheMethodReturns(Source source, String receiver) throws SQLException {
        useBroker(source);
        Release old = start(Ledger.class);
        Release canary = start(Ledger.class, FailingLedgerOfPayments.class);
        receive(receiver.equals("old") ? old : canary, payments(1));
        awaitFailures(canary, MANY_ORDERS.size());
        stop(canary);
        receive(old, changes(2));
        receive(old, payments(3));

        awaitKept(old, MANY_ORDERS.size());
        assertThat(row(COPIES).shownState()).isEqualTo("degraded");
        assertThat(row(COPIES).status().reason())
                .startsWith("No running node has this consumer's method for 12 events, such as 'order.paid'");
        assertThat(logged("OUTBOX-333")).isNotEmpty().noneMatch(line -> line.contains("skip"));
        start(Ledger.class, LedgerOfPayments.class).node().startHeartbeats();
        old.check();
        makeDue();

        awaitDrained();
        for (String order : MANY_ORDERS) {
            assertThat(effectsOf("ledger " + order + " ")).containsExactly("1", "2", "3");
        }
        assertThat(logged("OUTBOX-369")).isEmpty();
    }

    @Test
    void thePrintedDiscardEndsTheWaitAlsoAfterManyAttempts() throws Exception {
        Release old = start(Ledger.class);
        Release canary = start(Ledger.class, FailingLedgerOfPayments.class);
        deliverOn(canary);
        awaitFailures(canary, ORDERS.size());
        stop(canary);
        database.execute("UPDATE outbox_waiting SET attempts = 9 WHERE attempts > 0");
        deliverOn(old);
        awaitKept(old, ORDERS.size());
        assertThat(row(COPIES).status().reason()).contains("which has failed");
        assertThat(paste("outboxctl doctor || true"))
                .contains("No running node has a method")
                .doesNotContain("=skip");

        confirmDiscard();

        assertSteps("ledger", 1, 3);
        assertNothingToDo(old);
    }

    @Test
    void theDiscardOfASubclassSparesTheOthersOfItsType() throws Exception {
        Release old = start(Card.class, Card.Charged.class, Card.Refunded.class, LedgerOfCharges.class);
        Release canary = start(
                Card.class,
                Card.Charged.class,
                Card.Refunded.class,
                LedgerOfCharges.class,
                FailingLedgerOfRefunds.class);
        receive(canary, List.of(new Card.Refunded("a", 1), new Card.Charged("a", 2)));
        awaitFailures(canary, 1);
        stop(canary);
        awaitKept(old, 1);

        confirmDiscard();

        awaitDrained();
        assertThat(effectsOf("ledger a ")).containsExactly("2");
    }

    @Tag("guard")
    @Test
    void aFailedEventWaitsAlsoIfItsCopyHasNotBeenRetried() throws SQLException {
        Release old = start(Ledger.class);
        Release canary = start(Ledger.class, FailingLedgerOfPayments.class);
        pauseCopies(true);
        deliverOn(canary);
        stop(canary);
        deliverOn(old);
        old.check();
        pauseCopies(false);

        awaitKept(old, ORDERS.size());
    }

    @Tag("guard")
    @Test
    void anEventThatWasParkedBeforeItsMethodExistedWaitsOnceThatHasFailed() throws SQLException {
        Release old = start(Ledger.class);
        parkPaymentsBehindChanges(old);
        old.node().stopHeartbeats();
        Release canary = start(Ledger.class, FailingLedgerOfPayments.class);
        pauseCopies(false);
        awaitFailures(canary, ORDERS.size());
        stop(canary);

        awaitKept(old, ORDERS.size());
    }

    @Test
    void anEventThatHasNeverHadAMethodIsSkippedAlsoAfterAWait() throws SQLException {
        Release only = start(Ledger.class);
        parkPaymentsBehindChanges(only);
        database.execute(
                "INSERT INTO outbox_waiting (%1$s, reason, available_at, attempts, error_kind, error) SELECT %1$s, 'retry', occurred_at, 0, 'retry-after', 'It waits.' FROM outbox_event WHERE type = 'order.paid'"
                        .formatted(EventColumns.ALL),
                "DELETE FROM outbox_event");
        pauseCopies(false);

        awaitDrained();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theUntriedEventsOfASoundCanaryBlockNothing(boolean consumerWasPaused) throws SQLException {
        Release old = start(Ledger.class);
        Release canary = start(Ledger.class, LedgerOfPayments.class);
        pauseCopies(true);
        if (consumerWasPaused) {
            pauseConsumer(true, old, canary);
        } else {
            deliverOn(old);
        }
        deliverOn(canary);
        stop(canary);
        old.check();
        pauseConsumer(false, old);
        pauseCopies(false);

        deliverOn(old);
        old.check();

        assertSteps("ledger", consumerWasPaused ? new Integer[] {1, 3} : new Integer[] {1, 3, 5});
        assertThat(logged("OUTBOX-369")).isNotEmpty();
    }

    @Test
    void unknownTypesSkipDropsFailedEventsTooAndACatchUpRecoversThem() throws Exception {
        settings.put("outbox.consumer.orders.unknown-types", "skip");
        Release old = start(Ledger.class);
        Release canary = start(Ledger.class, FailingLedgerOfPayments.class);
        deliverOn(canary);
        awaitFailures(canary, ORDERS.size());
        stop(canary);

        deliverOn(old);
        old.check();
        makeDue();

        assertSteps("ledger", 1, 3);
        assertThat(logged("OUTBOX-369")).isNotEmpty();

        stop(old);
        deploy(Changed.class, Paid.class, Ledger.class, LedgerOfPayments.class);
        paste("outboxctl catch-up --channel orders --consumer ledger --type order.paid --from 2000-01-01"
                + " --until now --reason rollback --yes");
        assertSteps("ledger", 1, 3, 2, 4);
    }

    private static List<Paid> payments(int step) {
        return MANY_ORDERS.stream().map(order -> new Paid(order, step)).toList();
    }

    private static List<Changed> changes(int step) {
        return MANY_ORDERS.stream().map(order -> new Changed(order, step)).toList();
    }

    private void receive(Release node, List<?> events) {
        node.fire(events);
        node.node().startHeartbeats();
        Deployed.eventually(() -> !unpublished().contains("orders"));
    }

    /** Leaves a change and a payment of each order in the ledger's queue, which stays paused. */
    private void parkPaymentsBehindChanges(Release node) throws SQLException {
        pauseCopies(true);
        pauseConsumer(true, node);
        deliverOn(node);
        pauseConsumer(false, node);
        assertThat(unpublished()).hasSize(2 * ORDERS.size());
    }

    private void pauseCopies(boolean paused) throws SQLException {
        database.execute("UPDATE outbox_channel SET paused_since = " + (paused ? now() : "NULL") + " WHERE channel = '"
                + COPIES + "'");
    }

    private void pauseConsumer(boolean paused, Release... nodes) throws SQLException {
        database.execute("UPDATE outbox_subscription SET paused_by = 'olga', pause_reason = 'test', paused_since = "
                + (paused ? now() : "NULL"));
        for (Release each : nodes) {
            each.node().startHeartbeats();
            Deployed.eventually(() -> each.node().isPaused("ledger") == paused);
        }
    }

    private void awaitFailures(Release canary, int count) {
        canary.node().startHeartbeats();
        Deployed.eventually(() -> waiting("error_kind <> 'running'") == count);
    }

    private void awaitKept(Release old, int count) throws SQLException {
        old.node().startHeartbeats();
        old.check();
        old.check();
        makeDue();
        Deployed.eventually(() -> waiting("error_kind = 'unknown-type'") == count);
    }

    private int waiting(String condition) throws SQLException {
        return database.strings("SELECT channel FROM outbox_waiting WHERE " + condition)
                .size();
    }

    private void makeDue() throws SQLException {
        database.execute("UPDATE outbox_waiting SET available_at = " + now() + " WHERE available_at IS NOT NULL");
    }

    private void confirmDiscard() throws Exception {
        DiagnosedOverview.Row row = row(COPIES);
        assertThat(row.cause()).isEqualTo("unknown-type");
        paste(row.suggestions().get(1).command().replace("--dry-run", "--yes"));
    }
}
