package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.tests.multinode.Deployed.Source;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases that add a consumer or rename a channel. */
@NullMarked
abstract class ReleaseContract extends Releases {
    private static final Path PAGE = Path.of("../../../docs/operations/releases.md");
    private static final String MISSED = "OUTBOX-386";
    private static final String UNSERVED = "OUTBOX-387";
    private static final EventCriteria ALL_ORDERS =
            EventCriteria.in(EventState.PUBLISHED).channel("orders").between(Instant.MIN, Instant.MAX);

    @Outboxed(aggregate = "card", type = "card.changed", channel = "orders")
    public sealed interface Card {
        @AggregateId
        String id();

        record Issued(String id) implements Card {}

        record Barred(String id) implements Card {}
    }

    @ApplicationScoped
    static class CardMailer {
        @Incoming("orders")
        @Idempotent("mailer")
        void on(Card.Barred event) {
            Shop.effect("mailer " + event.id());
        }
    }

    /** Holds a later version of the printer, whose class has kept its name. */
    static final class Renamed {
        private Renamed() {}

        @ApplicationScoped
        static class Printer {
            @Incoming("orders")
            @Idempotent("printer")
            void on(Placed event) {
                Shop.effect("printer " + event.order());
            }
        }
    }

    @ApplicationScoped
    static class IdempotentPrinter {
        @Incoming("orders")
        @Idempotent("Printer")
        void on(Placed event) {
            Shop.effect("printer " + event.order());
        }
    }

    @ApplicationScoped
    static class FailingBilling {
        @Incoming("orders")
        @Idempotent("billing")
        void on(Placed event) {
            throw new PermanentFailureException("The order is wrong.");
        }
    }

    /** With parking, the nodes keep the events for each other, as {@link RollingReleaseContract} shows. */
    @BeforeEach
    void turnParkingOff() {
        settings.put("outbox.consumer.orders.on-failure", "retry");
    }

    private void confirm(String preview) throws Exception {
        paste(preview.replace("--dry-run", "--yes"));
    }

    private OutboxOperations operations() {
        return new OperationsDatabase(database.operator, database.schema).as("olga");
    }

    private static List<Placed> orders(int from, int until) {
        return IntStream.range(from, until).mapToObj(i -> new Placed("" + i)).toList();
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, retry, 1", "LOCAL, park, 10", "LOOPBACK, retry, 10"})
    void thePrintedCommandDeliversWhatANewConsumerHasMissed(Source source, String onFailure, String batchSize)
            throws Exception {
        useBroker(source);
        settings.put("outbox.consumer.orders.batch-size", batchSize);
        Release old = deploy(Placed.class, Billing.class);
        old.fire(orders(-5, 0));
        assertThat(effects("billing")).hasSize(5);
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        Release next = deployIdle(Placed.class, Billing.class, Mailer.class);
        next.fire(orders(0, 53));
        assertThat(effects("mailer")).isEmpty();
        stop(old);
        Deployed.eventually(() -> !logged(MISSED).isEmpty());
        next.node().startHeartbeats();
        next.fire(orders(53, 100));
        assertThat(effects("mailer")).hasSize(47);
        next.check();

        String status = paste("outboxctl status");
        String command = status.substring(status.lastIndexOf("outboxctl ")).strip();
        assertThat(status)
                .containsPattern("Nodes without the consumer 'mailer' .* channel 'orders' between 2\\S+ and 2");
        assertThat(logged(MISSED))
                .as("once on each node")
                .hasSize(2)
                .last()
                .asString()
                .endsWith(command);
        assertThat(paste(command)).contains("Would be done: 53 of 53");
        assertThat(effects("mailer")).hasSize(47);
        assertThat(inspection.consumerGaps()).hasSize(1);
        confirm(command);

        assertThat(effects("mailer")).hasSize(100).doesNotHaveDuplicates().doesNotContain("mailer -1");
        assertThat(effects("billing")).hasSize(105);
        assertThat(inspection.consumerGaps()).isEmpty();
    }

    @Test
    void theManualsWayMissesNothing() throws Exception {
        List<String> commands = Pattern.compile("`(outboxctl (?:pause|resume) [^`]+)`")
                .matcher(Files.readString(PAGE))
                .results()
                .map(match -> match.group(1))
                .toList();
        Release old = deploy(Placed.class, Billing.class);
        old.fire(orders(-5, 0));
        assertThat(effects("billing")).hasSize(5);

        paste(commands.get(0));
        Release next = deploy(Placed.class, Billing.class, Mailer.class, Printer.class);
        old.fire(orders(0, 50));
        next.fire(orders(50, 100));
        old.check();
        stop(old);
        paste(commands.get(1));

        assertThat(effects("mailer")).hasSize(100).doesNotHaveDuplicates();
        assertThat(effects("printer")).hasSize(100);
        assertThat(effects("billing")).hasSize(105);
        assertNoGap(next);
    }

    @Test
    void aRestartWithANewConsumerIsNoGap() throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        old.fire(orders(0, 5));
        assertThat(effects("billing")).hasSize(5);
        stop(old);
        Release next = deploy(Placed.class, Billing.class, Mailer.class);
        next.fire(orders(5, 10));

        assertThat(effects("mailer")).hasSize(5);
        assertNoGap(next);
    }

    @Test
    void otherApplicationsAndNodesOfTheSameReleaseAreNoGap() throws SQLException {
        Release shop = deploy(Placed.class, Billing.class);
        deployIdle(Placed.class, Billing.class);
        Release onAnotherChannel = deploy(Sold.class, SalesBilling.class);
        deployIdle(Sent.class, ParcelMailer.class);
        shop.fire(orders(0, 5));
        onAnotherChannel.fire(List.of(new Sold("5")));

        assertThat(effects("billing")).hasSize(6);
        assertNoGap(shop);
        assertNoGap(onAnotherChannel);
    }

    @Test
    void aRemovedConsumerIsNoGap() throws SQLException {
        deployIdle(Placed.class, Billing.class, Mailer.class);
        Release next = deploy(Placed.class, Billing.class);
        next.fire(orders(0, 5));

        assertThat(effects("billing")).hasSize(5);
        assertNoGap(next);
    }

    private void assertNoGap(Release release) {
        release.check();
        assertThat(inspection.consumerGaps()).isEmpty();
        assertThat(logged(MISSED)).isEmpty();
    }

    @Test
    void theCommandReachesNoOtherConsumerThatHasSinceBecomeIdempotent() throws Exception {
        Release old = deploy(Placed.class, Billing.class, Printer.class);
        gapsBeside(old, Placed.class, Billing.class, Printer.class, Mailer.class);
        stop(old);
        deploy(Placed.class, Billing.class, Renamed.Printer.class, Mailer.class);

        confirm(inspection.consumerGaps().get(0).command().orElseThrow());

        assertThat(effects("mailer")).hasSize(5);
        assertThat(effects("printer")).hasSize(5);
    }

    @Test
    void theCommandRevivesNothingThatWasDiscardedForAnotherConsumer() throws Exception {
        settings.put("outbox.consumer.orders.on-failure", "park");
        Release old = deploy(Placed.class, FailingBilling.class);
        turnParkingOff();
        Release next = deployIdle(Placed.class, Billing.class, Mailer.class);
        next.fire(orders(0, 1));
        assertThat(effects("billing")).isEmpty();
        operations().discard(EventCriteria.in(EventState.QUARANTINED), Deployed.WHY, progress -> {});
        old.check();
        stop(old);
        next.node().startHeartbeats();
        next.check();

        confirm(inspection.consumerGaps().get(0).command().orElseThrow());

        assertThat(effects("mailer")).hasSize(1);
        assertThat(effects("billing")).isEmpty();
    }

    @Test
    void aConsumerThatHasHadEffectsWithoutTheInboxGetsNoCommand() throws SQLException {
        gapsBeside(deploy(Placed.class, Billing.class), Placed.class, Billing.class, Printer.class);
        deploy(Placed.class, Billing.class, IdempotentPrinter.class);

        assertThat(inspection.consumerGaps()).singleElement().satisfies(gap -> {
            assertThat(gap.command()).isEmpty();
            assertThat(gap.explanation()).contains("'Printer'", "outboxctl reprocess");
        });
        assertThatThrownBy(() -> catchUp("Printer")).hasMessageContaining("without @Idempotent");
        assertThatThrownBy(() -> catchUp("nobody")).hasMessageContaining("No running relay");
    }

    @Test
    void aCatchUpNeitherOvertakesNorRevivesTheConsumersOwnQuarantinedEvent() throws SQLException {
        settings.put("outbox.consumer.orders.on-failure", "park");
        deliverAndStop(orders(0, 1), Placed.class, Mailer.class, FailingBilling.class);
        deliverAndStop(orders(0, 2), Placed.class, Mailer.class);
        deploy(Placed.class, Mailer.class, Billing.class);

        assertThat(catchUp("billing").done()).isEqualTo(2);
        Deployed.eventually(
                () -> database.strings("SELECT error_kind FROM outbox_waiting").equals(List.of("retry-after")));
        assertThat(database.strings("SELECT name FROM effect WHERE name LIKE 'billing %'"))
                .containsExactly("billing 1");

        operations().discard(EventCriteria.in(EventState.QUARANTINED), Deployed.WHY, progress -> {});

        assertThat(catchUp("billing").passedOver()).containsExactly(entry("an operator has discarded them", 1L));
        assertThat(effects("billing")).containsExactlyInAnyOrder("billing 0", "billing 1");
    }

    @Test
    void anEventThatArrivesBeforeItsCatchUpTakesEffectOnce() throws SQLException {
        deliverAndStop(orders(0, 1), Placed.class, Billing.class);
        deliverAndStop(orders(1, 2), Placed.class, Billing.class, Mailer.class);
        assertThat(catchUp("mailer").done()).isOne();
        assertThat(catchUp("mailer").matched()).isZero();
        database.execute("UPDATE outbox_waiting SET available_at = available_at + INTERVAL '1' HOUR");
        operations().replay(ALL_ORDERS, Deployed.WHY, progress -> {});
        Release next = deploy(Placed.class, Billing.class, Mailer.class);
        Deployed.eventually(
                () -> database.strings("SELECT channel FROM outbox_waiting").size() == 1);

        database.execute("UPDATE outbox_waiting SET available_at = " + now());
        next.check();

        assertThat(effects("mailer")).containsExactlyInAnyOrder("mailer 0", "mailer 1");
    }

    @Test
    void aCatchUpLeavesNothingWaitingThatTheConsumerDoesNotTakeAndCanBeReprocessed() throws SQLException {
        List<Object> events = List.of(new Card.Issued("1"), new Card.Barred("1"), new Placed("2"));
        deliverAndStop(events, Placed.class, Card.class, Card.Issued.class, Card.Barred.class, Billing.class);
        deploy(Placed.class, Card.class, Card.Issued.class, Card.Barred.class, Billing.class, CardMailer.class)
                .check();

        catchUp("mailer");
        assertThat(effects("mailer")).containsExactly("mailer 1");

        String id = database.strings("SELECT event_id FROM outbox_inbox WHERE consumer = 'mailer'")
                .get(0);
        assertThat(operations()
                        .reprocess(UUID.fromString(id), "mailer", Deployed.WHY)
                        .done())
                .isTrue();
        assertThat(effects("mailer")).hasSize(2);
    }

    private void deliverAndStop(List<?> events, Class<?>... beans) {
        Release release = deploy(beans);
        release.fire(events);
        awaitDrained();
        stop(release);
    }

    private BulkOutcome catchUp(String consumer) {
        return operations().catchUp(ALL_ORDERS, consumer, Deployed.WHY, progress -> {});
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void aConsumerThatOnlyGainsTheInboxIsNoGap(Source source) throws SQLException {
        useBroker(source);
        Release old = deploy(Placed.class, Billing.class, Printer.class);

        assertThat(gapsBeside(old, Placed.class, Billing.class, Renamed.Printer.class, Mailer.class))
                .singleElement()
                .matches(gap -> gap.consumer().equals("mailer") && gap.command().isPresent());
    }

    @Test
    void aRollbackThatRemovesTheInboxIsNoGap() throws SQLException {
        Release withdrawn = deploy(Placed.class, Billing.class, Renamed.Printer.class);

        assertThat(gapsBeside(withdrawn, Placed.class, Billing.class, Printer.class))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void aRollbackOfTheFirstNewNodeIsNoGap(Source source) throws SQLException {
        useBroker(source);
        Release old = deploy(Placed.class, Billing.class);
        stop(deployIdle(Placed.class, Billing.class, Mailer.class));
        awaitTheMailersStop();
        old.fire(orders(0, 5));

        assertThat(effects("billing")).hasSize(5);
        assertNoGap(old);
    }

    /** A stop waits only briefly for the database. */
    private void awaitTheMailersStop() {
        Deployed.eventually(() -> !database.strings(
                        "SELECT type FROM outbox_rollout WHERE consumer = 'mailer' AND seen_at < started_at")
                .isEmpty());
    }

    @Test
    void aGapOutlastsTheStopOfOneOfTheNewNodes() throws SQLException {
        gapsBeside(deploy(Placed.class, Billing.class), Placed.class, Billing.class, Mailer.class);
        Release remaining = deployIdle(Placed.class, Billing.class, Mailer.class);
        stop(deployIdle(Placed.class, Billing.class, Mailer.class));
        awaitTheMailersStop();
        remaining.node().startHeartbeats();
        remaining.check();

        assertThat(inspection.consumerGaps()).hasSize(1);
    }

    @Test
    void anotherServicesEventsAreReportedWithoutACommand() {
        useBroker(Source.CONNECTOR);
        Release old = deploy(Billing.class);
        deploy(Billing.class, Mailer.class);
        Deployed.eventually(old.receive(UUID.randomUUID())::isDone);
        old.check();

        assertThat(logged(MISSED)).first().asString().contains("'mailer'", "broker");
        assertThat(inspection.consumerGaps())
                .singleElement()
                .matches(gap -> gap.command().isEmpty());
    }

    @Test
    void anotherApplicationOnTheSameTopicIsNoGap() {
        useBroker(Source.CONNECTOR);
        Release billing = deploy(Billing.class);
        settings.put(GROUP, "mail");
        deploy(Mailer.class);
        settings.put(GROUP, "shop");
        deploy(Billing.class);
        Deployed.eventually(billing.receive(UUID.randomUUID())::isDone);

        assertNoGap(billing);
    }

    @Test
    void aNewViewInMemoryIsNoGap() {
        useBroker(Source.CONNECTOR);
        settings.put("mp.messaging.incoming.orders.commit-strategy", "ignore");
        Release old = deploy(Printer.class);
        deploy(Printer.class, ViewReplicasIT.View.class);
        Deployed.eventually(old.receive(UUID.randomUUID())::isDone);

        assertNoGap(old);
    }

    @Test
    void aRenamedConsumerGetsNoCommand() throws SQLException {
        ConsumerGap gap = gapsBeside(deploy(Placed.class, Billing.class), Placed.class, Mailer.class)
                .get(0);

        assertThat(gap.explanation()).contains("'billing' instead", "outbox.source");
        assertThat(gap.command()).isEmpty();
    }

    @Test
    void aPossibleRenameWarnsInsteadOfPaging() throws SQLException {
        Release old = deploy(Placed.class, Billing.class);

        gapsBeside(old, Placed.class, Mailer.class);

        assertThat(old.gauge("outbox.missed.events")).isZero();
        assertThat(old.gauge("outbox.possibly.missed.events")).isEqualTo(1);
    }

    @Test
    void aGapWithoutACommandPagesUntilTheTimeThatItNames() throws SQLException {
        useBroker(Source.CONNECTOR);
        Release old = deploy(Billing.class);
        deploy(Billing.class, Mailer.class);
        Deployed.eventually(old.receive(UUID.randomUUID())::isDone);
        old.check();
        ConsumerGap gap = inspection.consumerGaps().get(0);
        Instant end = gap.until().plus(Duration.ofDays(1)).plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);

        assertThat(gap.explanation()).contains("this report and its alert last until " + end);
        assertThat(old.gauge("outbox.missed.events")).isEqualTo(1);
        assertThat(old.gauge("outbox.possibly.missed.events")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"outbox.retention, 0, no history", "outbox.inbox.mailer.order, reject-late, order=warn"})
    void aSettingThatHindersTheReplayIsNamed(String key, String value, String advice) throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        settings.put(key, value);

        assertThat(gapsBeside(old, Placed.class, Billing.class, Mailer.class)
                        .get(0)
                        .explanation())
                .contains(advice);
    }

    @Test
    void aNewTypeOfAConsumerIsAGapThatARestartedOldNodeContinues() throws SQLException {
        Release old = deploy(Placed.class, Sent.class, Billing.class, ParcelMailer.class);
        ConsumerGap first = gapsBeside(old, Placed.class, Sent.class, Billing.class, ParcelMailer.class, Mailer.class)
                .get(0);
        stop(old);
        Instant beforeRestart = inspection.overview().at();
        Release restarted = deploy(Placed.class, Sent.class, Billing.class, ParcelMailer.class);
        restarted.fire(orders(5, 6));
        assertThat(effects("mailer")).isEmpty();
        restarted.check();

        assertThat(inspection.consumerGaps()).singleElement().satisfies(gap -> {
            assertThat(gap.from()).isEqualTo(first.from());
            assertThat(gap.until()).isAfter(beforeRestart);
            assertThat(gap.command()).isPresent();
        });
    }

    @Test
    void aPartialReplayLeavesTheGapOpen() throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        ConsumerGap gap =
                gapsBeside(old, Placed.class, Billing.class, Mailer.class).get(0);
        stop(old);
        OutboxOperations operations = operations();
        Instant end = gap.until().plusSeconds(600);
        EventCriteria all = EventCriteria.in(EventState.PUBLISHED).between(gap.from(), end);

        operations.replay(all, Deployed.WHY.asDryRun(), progress -> {});
        for (EventCriteria part : List.of(
                all.aggregateId("1"),
                all.type("other"),
                all.between(gap.until(), end),
                all.between(gap.from(), gap.until()))) {
            operations.replay(part, Deployed.WHY, progress -> {});
        }

        assertThat(inspection.consumerGaps()).hasSize(1);
    }

    private List<ConsumerGap> gapsBeside(Release old, Class<?>... next) throws SQLException {
        deployIdle(next).fire(orders(0, 5));
        assertThat(effects("billing")).hasSize(5);
        old.check();
        return inspection.consumerGaps();
    }

    @Test
    void theScheduledEventsOfARenamedChannelAreReportedUntilTheyAreDelivered() throws SQLException {
        Release next = renameAChannelWithOverdueEvents();
        expireTheRelays();

        assertThat(next.unservedEvents()).isEqualTo(5);
        assertThat(next.unservedEvents()).isEqualTo(5);
        assertThat(logged(UNSERVED)).singleElement().asString().contains("'orders'", "5 events");

        settings.put("outbox.channels", "orders");
        deploy(Sold.class, SalesBilling.class, DrainingBilling.class);
        assertThat(effects("billing")).hasSize(5);
        assertThat(next.unservedEvents()).isZero();
    }

    @Test
    void aChannelThatAnotherApplicationServesIsNotReportedHoweverLateItIs() throws SQLException {
        Release other = deploy(Placed.class, Billing.class);
        expireTheRelays();
        other.check();
        other.node().stopHeartbeats();
        scheduleOverdueEvents(other);
        Release shop = deploy(Sold.class, SalesBilling.class);

        assertThat(shop.unservedEvents()).isZero();
        assertThat(logged(UNSERVED)).isEmpty();
    }

    @Test
    void theChannelOfAnOlderRelayIsReportedOnlyIfItDoesNotMove() throws SQLException {
        Release next = renameAChannelWithOverdueEvents();
        database.execute("DELETE FROM outbox_served");

        assertThat(next.unservedEvents()).isZero();
        database.execute("UPDATE outbox_waiting SET available_at = available_at + INTERVAL '5' MINUTE");
        assertThat(next.unservedEvents()).isZero();
        assertThat(next.unservedEvents()).isEqualTo(5);
    }

    @Test
    void rolesThatWereNotRenewedKeepWorking() throws Exception {
        database.execute(
                "REVOKE SELECT, UPDATE ON outbox_rollout FROM outbox_relay, outbox_operator",
                "REVOKE SELECT ON outbox_served FROM outbox_relay");
        try {
            Release next = renameAChannelWithOverdueEvents();
            assertThat(next.unservedEvents()).isEqualTo(5);
            deploy(Placed.class, Billing.class);
            assertThat(effects("billing")).hasSize(5);
            assertThat(inspection.consumerGaps()).isEmpty();
            assertThat(paste("outboxctl replay --from '1h ago' --until now --reason test --yes"))
                    .contains("5 of 5");
        } finally {
            database.execute(
                    "GRANT SELECT, UPDATE ON outbox_rollout TO outbox_relay, outbox_operator",
                    "GRANT SELECT ON outbox_served TO outbox_relay");
        }
    }

    private Release renameAChannelWithOverdueEvents() throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        old.node().stopHeartbeats();
        scheduleOverdueEvents(old);
        stop(old);
        return deploy(Sold.class, SalesBilling.class);
    }

    private void scheduleOverdueEvents(Release release) throws SQLException {
        release.fire(IntStream.range(0, 5)
                .mapToObj(i -> OutboxMessage.about("order", "" + i)
                        .channel("orders")
                        .type("order's $placed")
                        .json("{\"order\":\"" + i + "\"}")
                        .unordered()
                        .availableAfter(Duration.ofHours(1))
                        .cancellable()
                        .build())
                .toList());
        database.execute("UPDATE outbox_waiting SET available_at = available_at - INTERVAL '70' MINUTE,"
                + " occurred_at = occurred_at - INTERVAL '70' MINUTE");
    }

    private void expireTheRelays() throws SQLException {
        database.execute("UPDATE outbox_served SET valid_until = valid_until - INTERVAL '3' MINUTE");
    }
}
