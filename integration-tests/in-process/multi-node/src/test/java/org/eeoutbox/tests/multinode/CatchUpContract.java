package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.tests.multinode.Deployed.Source;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A catch-up keeps each aggregate's order, and repeats no effect. */
@NullMarked
abstract class CatchUpContract extends Releases {
    private static final EventCriteria ALL =
            EventCriteria.in(EventState.PUBLISHED).channel("orders").between(Instant.MIN, Instant.MAX);

    private static final String CONCURRENCY = "outbox.consumer.orders.concurrency";

    /** Each of these effects fails once. */
    private static final Map<String, RuntimeException> FAILURES = new ConcurrentHashMap<>();

    /** The new consumer. Its second type comes first in the alphabet, and is encrypted. */
    @ApplicationScoped
    static class Ledger {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Shop.Placed event) {
            book(event.order() + event.quantity());
        }

        @Incoming("orders")
        @Idempotent("ledger")
        void on(Shop.Paid event) {
            book(event.order() + event.card());
        }

        private static void book(String entry) {
            RuntimeException failure = FAILURES.remove(entry);
            if (failure != null) {
                throw failure;
            }
            Shop.effect("ledger " + entry);
        }
    }

    @ApplicationScoped
    static class ParcelLedger {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Sent event) {
            Shop.effect("ledger parcel");
        }
    }

    @BeforeEach
    void configure() {
        FAILURES.clear();
        // One call at a time would keep most of the order by itself.
        settings.put(CONCURRENCY, "4");
        settings.put("outbox.payload.keys", "k1:AAECAwQFBgcICQoLDA0ODw==");
        settings.put("outbox.attempts.min-delay", "300ms");
    }

    @Override
    void useBroker(Source source) {
        super.useBroker(source);
        if (source == Source.LOOPBACK) {
            // With the key, a channel without parking would read ahead.
            settings.remove(CONCURRENCY);
        }
    }

    @AfterEach
    void forgetBillingsCalls() {
        Shop.SEEN.clear();
    }

    @Test
    void onePrintedCommandDeliversAllTypesInOrder() throws Exception {
        String command = commandAfterRelease(shop(), shop(Ledger.class), history("a"));

        assertThat(command).doesNotContain("--type");
        paste(command.replace("--dry-run", "--yes"));

        assertThat(ledger()).containsExactly("a1", "a2", "a3");
        assertThat(inspection.consumerGaps()).isEmpty();
    }

    @Test
    void theCommandLeavesOutATypeThatARenamedConsumerMayHaveProcessed() throws Exception {
        String command = commandAfterRelease(
                shop(Sent.class, ParcelMailer.class),
                shop(Sent.class, ParcelLedger.class, Ledger.class),
                Stream.concat(history("a").stream(), Stream.of(new Sent("a"))).toList());

        paste(command.replace("--dry-run", "--yes"));

        assertThat(ledger()).containsExactly("a1", "a2", "a3");
        assertThat(inspection.consumerGaps())
                .singleElement()
                .matches(gap -> gap.command().isEmpty());
    }

    private String commandAfterRelease(Class<?>[] before, Class<?>[] after, List<?> events) {
        // With parking, the old node would keep the events for the new one's consumers, which would miss none.
        settings.put("outbox.consumer.orders.on-failure", "retry");
        Release old = deploy(before);
        Release next = deployIdle(after);
        next.fire(events);
        awaitDrained();
        old.check();
        stop(old);
        next.node().startHeartbeats();
        next.check();
        List<String> commands = inspection.consumerGaps().stream()
                .flatMap(gap -> gap.command().stream())
                .toList();
        assertThat(commands).hasSize(1);
        return commands.get(0);
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, park", "LOCAL, retry", "LOOPBACK, park", "LOOPBACK, retry"})
    void aFailedCallKeepsTheOrder(Source source, String onFailure) throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        miss(history("a"));
        deployLedger();
        failOnce("a1");

        catchUp("ledger");

        assertThat(ledger()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void twoNodesKeepTheOrderOfMoreEventsThanOneClaimReads() throws SQLException {
        settings.put("outbox.relay.batch-size", "20");
        miss(IntStream.range(0, 210).mapToObj(i -> new Shop.Placed("a", i)).toList());
        deployLedger();
        deployLedger();
        failOnce("a3");
        failOnce("a199");

        catchUp("ledger");

        assertThat(ledger())
                .isEqualTo(IntStream.range(0, 210).mapToObj(i -> "a" + i).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"park", "retry"})
    void eventsThatOnlyWaitedInTheBrokerTakeEffectOnceAndInOrder(String onFailure) throws SQLException {
        useBroker(Source.LOOPBACK);
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        Release publisher = miss(history("a"));
        Release next = deployLedger();
        quarantineDuringCatchUp("a1");

        publisher
                .node()
                .sentToBroker
                .forEach(event -> Deployed.eventually(next.node().receive(Envelope.of(event, Node.SOURCE))::isDone));
        operations().republish(quarantined(), Deployed.WHY);

        assertThat(ledger()).containsExactly("a1", "a2", "a3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aQuarantinedEventBlocksOnlyItsAggregateUntilAnOperatorActs(boolean republish) throws SQLException {
        miss(Stream.concat(history("a").stream(), history("b").stream()).toList());
        deployLedger();
        quarantineDuringCatchUp("a1");
        assertThat(ledgerSoFar()).containsExactly("b1", "b2", "b3");
        // The successors must not depend on their periodic check.
        database.execute("UPDATE outbox_waiting SET available_at = available_at + INTERVAL '1' HOUR");

        if (republish) {
            operations().republish(quarantined(), Deployed.WHY);
            assertThat(ledger()).endsWith("b3", "a1", "a2", "a3");
        } else {
            operations().discard(quarantined(), Deployed.WHY);
            assertThat(ledger()).endsWith("b3", "a2", "a3");
        }
    }

    @Test
    void aChannelThatSkipsQuarantinedEventsGoesOn() throws SQLException {
        settings.put("outbox.channel.orders.on-quarantine", "skip");
        miss(history("a"));
        deployLedger();

        quarantineDuringCatchUp("a1");
        assertThat(ledger()).containsExactly("a2", "a3");

        operations().republish(quarantined(), Deployed.WHY);
        assertThat(ledger()).containsExactly("a2", "a3", "a1");
    }

    @Test
    void aRequestThatRelease9HasQuarantinedBlocksNothing() throws SQLException {
        settings.put("outbox.channel.orders.on-quarantine", "skip");
        miss(history("a"));
        Release next = deployLedger();
        quarantineDuringCatchUp("a1");
        awaitDrained();
        database.execute("UPDATE outbox_quarantine SET format = 2, headers = REPLACE(headers, '\"skip\"', '\"true\"')");

        failOnce("a4");
        next.fire(List.of(new Shop.Placed("a", 4)));

        assertThat(ledger()).containsExactly("a2", "a3", "a4");
    }

    @Test
    void aRequestOfRelease9BlocksItsAggregateIfThisReleaseQuarantinesIt() throws SQLException {
        miss(history("a"));
        stop(deployLedger());
        catchUp("ledger");
        database.execute("UPDATE outbox_waiting SET format = 2");
        FAILURES.put("a1", new PermanentFailureException("The entry is wrong."));

        deploy(shop(Ledger.class));
        awaitRequestsSettled();
        operations().republish(quarantined(), Deployed.WHY);

        assertThat(ledger()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void anUnorderedEventBlocksNothing() throws SQLException {
        OutboxMessage unordered = OutboxMessage.about("order", "a")
                .channel("orders")
                .type("order.placed")
                .json("{\"order\":\"a\",\"quantity\":0}")
                .unordered()
                .build();
        miss(List.of(unordered, new Shop.Placed("a", 1)));
        deployLedger();

        quarantineDuringCatchUp("a0");

        assertThat(ledger()).containsExactly("a1");
    }

    @Test
    void aTenantsEventsThatWereParkedDuringAPauseFollowTheMissedOnes() throws SQLException {
        Release old = deploy(shop(Shop.ShopTenants.class));
        new Shop.ShopTenants().runAs("acme", () -> old.fire(history("a")));
        awaitDrained();
        stop(old);
        Release next = deploy(shop(Shop.ShopTenants.class, Ledger.class));
        next.check();
        operations().pauseConsumer("orders", "ledger", Deployed.WHY);
        Deployed.eventually(() -> next.node().isPaused("ledger"));
        new Shop.ShopTenants().runAs("acme", () -> next.fire(List.of(new Shop.Placed("a", 4))));
        Deployed.eventually(
                () -> database.strings("SELECT channel FROM outbox_event").equals(List.of("orders@ledger")));
        failOnce("a1");

        catchUp("ledger");
        operations().resumeConsumer("orders", "ledger", Deployed.WHY);

        assertThat(ledger()).containsExactly("a1 of acme", "a2 of acme", "a3 of acme", "a4 of acme");
    }

    @ParameterizedTest
    @ValueSource(strings = {"park", "retry"})
    void newEventsOfAPausedChannelWaitWhileAConsumerCatchesUp(String onFailure) throws SQLException {
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        miss(history("a"));
        operations().pause("orders", Deployed.WHY);
        deployLedger().fire(List.of(new Shop.Placed("a", 4)));
        failOnce("a1");

        catchUp("ledger");
        Deployed.eventually(() -> ledgerSoFar().size() == 3);
        operations().resume("orders", Deployed.WHY);

        assertThat(ledger()).containsExactly("a1", "a2", "a3", "a4");
    }

    /** The request of "a" is quarantined, and that of "b" waits for its retry. */
    @ParameterizedTest
    @Tag("guard")
    @CsvSource({"LOCAL, 1", "LOCAL, 10", "LOOPBACK, 1", "LOOPBACK, 10"})
    void newEventsFollowTheMissedOnesWithoutAPause(Source source, String batchSize) throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.batch-size", batchSize);
        miss(List.of(new Shop.Placed("a", 1), new Shop.Placed("b", 1)));
        settings.put(CONCURRENCY, "4");
        Release next = deployLedger();
        // From its second claim on, PostgreSQL reads the queues together with the events.
        next.fire(List.of(new Shop.Placed("c", 1)));
        awaitDrained();
        FAILURES.put("a1", new PermanentFailureException("The entry is wrong."));
        FAILURES.put("b1", new RetryAfterException("The ledger is closed.", Duration.ofMinutes(30)));
        catchUp("ledger");
        Deployed.eventually(() -> database.strings("SELECT channel FROM outbox_quarantine UNION ALL"
                                + " SELECT channel FROM outbox_waiting WHERE error_kind = 'retry-after'")
                        .size()
                == 2);

        next.fire(Stream.of("a", "b", "c")
                .flatMap(order -> Stream.of(new Shop.Placed(order, 2), new Shop.Placed(order, 3)))
                .toList());
        Deployed.eventually(() -> database.strings("SELECT type FROM outbox_published WHERE channel = 'orders'")
                        .size()
                == 9);

        assertThat(ledgerSoFar()).containsExactly("c1", "c2", "c3");
        operations().republish(quarantined(), Deployed.WHY);
        database.execute("UPDATE outbox_waiting SET available_at = occurred_at WHERE format = 3");
        assertThat(ledger()).hasSize(9).containsSubsequence("a1", "a2", "a3").containsSubsequence("b1", "b2", "b3");
    }

    /** The missed event of "z" is beyond the command's first step. */
    @ParameterizedTest
    @Tag("guard")
    @CsvSource({"LOCAL, 1", "LOCAL, 10", "LOOPBACK, 1", "LOOPBACK, 10"})
    void anEventThatArrivesDuringTheCommandFollowsTheMissedOnes(Source source, String batchSize) throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.batch-size", batchSize);
        Release next = missMoreThanOneStep();
        AtomicBoolean first = new AtomicBoolean(true);

        operations().catchUp(ALL, "ledger", Deployed.WHY, progress -> {
            if (first.getAndSet(false)) {
                fireAndAwaitTheLedgersTurn(next, new Shop.Placed("z", 2));
            }
        });

        assertThat(ledger()).filteredOn(entry -> entry.startsWith("z")).containsExactly("z1", "z2");
    }

    /** The ledger has a1 in its quarantine, and a release without it has delivered a2. */
    @Test
    void aMissedEventKeepsItsPlaceBetweenAParkedAndANewOne() throws SQLException {
        FAILURES.put("a1", new PermanentFailureException("The entry is wrong."));
        Release first = deployLedger();
        first.fire(List.of(new Shop.Placed("a", 1)));
        Deployed.eventually(
                () -> !database.strings("SELECT channel FROM outbox_quarantine").isEmpty());
        awaitDrained();
        stop(first);
        miss(List.of(new Shop.Placed("a", 2)));
        Release next = deployLedger();

        catchUp("ledger");
        next.fire(List.of(new Shop.Placed("a", 3)));
        Deployed.eventually(() -> !database.strings("SELECT channel FROM outbox_waiting WHERE sequence IS NOT NULL")
                .isEmpty());
        assertThat(ledgerSoFar()).isEmpty();
        operations().republish(quarantined(), Deployed.WHY);

        assertThat(ledger()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void aKilledCommandShowsInTheStatusAndRunningItAgainFinishes() throws Exception {
        Release next = missMoreThanOneStep();
        killACatchUp(ALL);
        fireAndAwaitTheLedgersTurn(next, new Shop.Placed("z", 2));

        assertThat(ledgerSoFar()).doesNotContain("z2");
        Deployed.eventually(() -> database.strings("SELECT consumer FROM outbox_inbox WHERE consumer = 'billing'")
                        .size()
                == 203);
        DiagnosedOverview.Row held = row("orders@ledger");
        assertThat(held.status().reason()).contains("catch-up", "olga", "run it again");
        assertThat(held.status().pending().value()).isEqualTo(1);
        assertThat(paste("outboxctl doctor; true")).contains("'resume' would give it up");
        paste(held.suggestions().get(0).command().replace("--dry-run", "--yes"));

        assertThat(ledger()).hasSize(203).doesNotHaveDuplicates().containsSubsequence("z1", "z2");
        assertThat(row("orders@ledger").status().reason()).doesNotContain("catch-up");
    }

    @Test
    void anOperatorCanGiveUpAKilledCommand() throws SQLException {
        Release next = missMoreThanOneStep();
        killACatchUp(ALL);
        fireAndAwaitTheLedgersTurn(next, new Shop.Placed("z", 2));

        assertThat(operations().resume("orders@ledger", Deployed.WHY).done()).isTrue();

        assertThat(ledger()).contains("z2").doesNotContain("z1");
    }

    @Test
    void aCommandThatLosesItsConnectionAndResumeBothNameTheHold() throws Exception {
        Release next = missMoreThanOneStep();
        AtomicBoolean lost = new AtomicBoolean();
        DataSource flaky = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (_, method, arguments) -> {
                    if (lost.get() && method.getName().equals("getConnection")) {
                        throw new SQLException("The database is unreachable.", "08006");
                    }
                    return method.invoke(database.operator, arguments);
                });
        OutboxOperations remote = new OperationsDatabase(flaky, database.schema).as("olga");
        String giveUp = "outboxctl resume orders@ledger --reason give-up";
        assertThatThrownBy(() -> remote.catchUp(ALL, "ledger", Deployed.WHY, _ -> lost.set(true)))
                .hasMessageStartingWith("The catch-up has stopped after queueing 200 events.")
                .hasMessageContaining("stay parked")
                .hasMessageEndingWith(giveUp);
        fireAndAwaitTheLedgersTurn(next, new Shop.Placed("z", 2));

        assertThat(operations().resumeConsumer("orders", "ledger", Deployed.WHY).explanation())
                .startsWith("A catch-up holds this consumer.")
                .endsWith(giveUp);
        paste(giveUp);
        assertThat(ledger()).contains("z2");
    }

    @Test
    void theCommandNamesTheHoldBeforeItBegins() throws Exception {
        miss(history("a"));
        deployLedger();

        assertThat(paste("outboxctl catch-up --channel orders --consumer ledger --from 2000-01-01 --until now"
                        + " --reason missed --yes"))
                .containsSubsequence("stay parked until the catch-up has finished", "so far");
    }

    @Test
    void aKilledCatchUpOfSomeEventsPrintsNoCommandThatSelectsMore() throws SQLException {
        miss(history("a"));
        database.execute("UPDATE outbox_published SET aggregateid = 'acme/a' WHERE sequence = 1");
        deployLedger();

        for (EventCriteria some :
                List.of(ALL.tenant("acme"), ALL.aggregateType("order").aggregateId("a"))) {
            killACatchUp(some);

            assertThat(row("orders@ledger").status().reason()).contains("catch-up", "run it again");
            assertThat(row("orders@ledger").suggestions()).isEmpty();
        }
    }

    @Test
    void theCommandLiftsNoPause() throws SQLException {
        miss(history("a"));
        Release next = deployLedger();
        operations().pause("orders", Deployed.WHY);
        operations().pause("orders@ledger", Deployed.WHY);
        operations().pauseConsumer("orders", "ledger", Deployed.WHY);
        Deployed.eventually(() -> next.node().isPaused("ledger"));

        assertThat(catchUp("ledger").done()).isEqualTo(3);

        assertThat(inspection.pausedChannels()).containsExactly("orders", "orders@ledger");
        assertThat(inspection.pausedConsumers()).hasSize(1);
        assertThat(ledgerSoFar()).isEmpty();
    }

    @Test
    void aDryRunHoldsNothing() throws SQLException {
        miss(history("a"));
        Release next = deployLedger();

        operations()
                .catchUp(
                        ALL,
                        "ledger",
                        Deployed.WHY.asDryRun(),
                        progress -> fireAndAwaitTheLedgersTurn(next, new Shop.Placed("b", 1)));

        assertThat(ledger()).containsExactly("b1");
    }

    /** Returns a release with the ledger, whose claims read the queues together with the events. */
    private Release missMoreThanOneStep() {
        Release old = deploy(shop());
        old.fire(IntStream.range(0, 200).mapToObj(i -> new Shop.Placed("a", i)).toList());
        awaitDrained();
        old.fire(List.of(new Shop.Placed("z", 1)));
        awaitDrained();
        stop(old);
        settings.put(CONCURRENCY, "4");
        Release next = deployLedger();
        fireAndAwaitTheLedgersTurn(next, new Shop.Placed("c", 1));
        return next;
    }

    /** Returns once the ledger has processed the event, or has a copy of it. */
    private void fireAndAwaitTheLedgersTurn(Release release, Shop.Placed event) {
        release.fire(List.of(event));
        Deployed.eventually(() -> ledgerSoFar().contains(event.order() + event.quantity())
                || !database.strings(
                                "SELECT channel FROM outbox_event WHERE channel = 'orders@ledger' AND aggregateid = ?",
                                event.order())
                        .isEmpty());
    }

    private void killACatchUp(EventCriteria events) {
        assertThatThrownBy(() -> operations().catchUp(events, "ledger", Deployed.WHY, progress -> {
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"warn", "reject"})
    void aRedeliveredEventDoesNotOvertakeAnEarlierMissedOne(String order) throws SQLException {
        useBroker(Source.LOOPBACK);
        Release publisher = miss(history("a"));
        settings.put("outbox.inbox.ledger.order", order);
        Release next = deployLedger();
        quarantineDuringCatchUp("a1");
        next.fire(List.of(new Shop.Placed("a", 4)));
        Deployed.eventually(
                () -> database.strings("SELECT type FROM outbox_published").size() == 4);

        Envelope third = Envelope.of(publisher.node().sentToBroker.get(2), Node.SOURCE);
        Deployed.eventually(next.node().receive(third)::isDone);

        assertThat(ledgerSoFar()).isEmpty();
        operations().republish(quarantined(), Deployed.WHY);
        assertThat(ledger()).containsExactly("a1", "a2", "a3", "a4");
    }

    @Test
    void aSkippedRequestHoldsNoNewEventBack() throws SQLException {
        settings.put("outbox.channel.orders.on-quarantine", "skip");
        miss(List.of(new Shop.Placed("a", 1)));
        Release next = deployLedger();
        quarantineDuringCatchUp("a1");

        next.fire(List.of(new Shop.Placed("a", 2)));

        assertThat(ledger()).containsExactly("a2");
        assertThat(database.strings("SELECT channel FROM outbox_published")).containsOnly("orders");
    }

    @Test
    void thePreviewCountsTheEventsWhoseSuccessorsHaveBeenProcessed() throws Exception {
        miss(Stream.concat(history("a").stream(), history("b").stream()).toList());
        Instant until = inspection.overview().at();
        deployLedger().fire(List.of(new Shop.Placed("a", 4), new Shop.Placed("c", 1)));
        awaitDrained();
        String preview = "outboxctl catch-up --channel orders --consumer ledger --from '1h ago' --until " + until
                + " --reason r --dry-run";

        assertThat(paste(preview)).contains("6 of 6", "Out of order: 3 ", "pause the channel");
        assertThat(paste(preview + " --output json")).contains("\"overtaken\":3");
    }

    /** Release 14 stores format 2 if no relay has recorded the consumer's parking channel in outbox_rollout. */
    @ParameterizedTest
    @CsvSource({"true, 2", "true, 3", "false, 3"})
    void requestsKeepTheirOrderInEitherFormat(boolean unrecorded, int format) throws SQLException {
        useBroker(Source.LOOPBACK);
        miss(history("a"));
        stop(deployLedger());
        if (unrecorded) {
            database.execute("DELETE FROM outbox_rollout WHERE channel <> 'orders'");
        }

        catchUp("ledger");
        assertThat(database.strings("SELECT format FROM outbox_waiting")).containsOnly("3");
        database.execute("UPDATE outbox_waiting SET format = " + format);

        failOnce("a1");
        deploy(shop(Ledger.class));
        assertThat(ledger()).containsExactly("a1", "a2", "a3");
    }

    @ParameterizedTest
    @CsvSource({"printer, false", "printer, true", "Printer, false", "Printer, true"})
    void aConsumerThatLackedTheInboxOnRelease8IsRefused(String name, boolean oldNodeRuns) throws SQLException {
        useBroker(Source.LOOPBACK);
        Release old = deploy(Placed.class, Printer.class);
        old.fire(List.of(new Placed("1"), new Placed("2")));
        awaitDrained();
        if (!oldNodeRuns) {
            stop(old);
        }
        leaveOnlyWhatRelease8Records();
        Class<?> printer = name.equals("printer")
                ? ReleaseContract.Renamed.Printer.class
                : ReleaseContract.IdempotentPrinter.class;
        if (oldNodeRuns && name.equals("printer")) {
            assertThatThrownBy(() -> deploy(Placed.class, printer, Mailer.class))
                    .hasMessageContaining("stop the old nodes");
            stop(old);
        }
        deploy(Placed.class, printer, Mailer.class).check();
        deploy(Placed.class, printer, Mailer.class).check();

        assertThatThrownBy(() -> catchUp(name)).hasMessageContaining("without @Idempotent");
        catchUp("mailer");

        assertThat(effects("printer")).hasSize(2);
        assertThat(effects("mailer")).hasSize(2);
    }

    @Test
    void eventsFromAfterTheTimeWithoutTheInboxAreDelivered() throws SQLException {
        useBroker(Source.LOOPBACK);
        Release old = deploy(Placed.class, Printer.class);
        old.fire(List.of(new Placed("1")));
        awaitDrained();
        stop(old);
        leaveOnlyWhatRelease8Records();
        database.execute(
                "UPDATE outbox_consumer SET seen_at = seen_at - INTERVAL '2' HOUR",
                "UPDATE outbox_published SET published_at = published_at - INTERVAL '2' HOUR");
        Release without = deploy(Placed.class, Billing.class);
        without.fire(List.of(new Placed("2")));
        awaitDrained();
        stop(without);
        deploy(Placed.class, ReleaseContract.Renamed.Printer.class).check();

        String refusal = assertThatThrownBy(() -> catchUp("printer")).actual().toString();
        Instant from = Instant.parse(refusal.replaceAll(".*--from=(\\S+Z).*", "$1"));
        operations().catchUp(ALL.between(from, Instant.MAX), "printer", Deployed.WHY, progress -> {});

        assertThat(effects("printer")).containsExactlyInAnyOrder("printer 1", "printer 2");
    }

    /** Release 8 lists a broker's consumers in outbox_consumer, but not in outbox_rollout. */
    private void leaveOnlyWhatRelease8Records() throws SQLException {
        database.execute("DELETE FROM outbox_rollout");
    }

    private static Class<?>[] shop(Class<?>... more) {
        return Stream.concat(Stream.of(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class), Stream.of(more))
                .toArray(Class<?>[]::new);
    }

    private static List<Object> history(String order) {
        return List.of(new Shop.Placed(order, 1), new Shop.Paid(order, "2"), new Shop.Placed(order, 3));
    }

    /** Publishes events with a release that has no ledger, and stops it. */
    private Release miss(List<?> events) {
        Release old = deploy(shop());
        old.fire(events);
        awaitDrained();
        stop(old);
        return old;
    }

    private Release deployLedger() {
        Release release = deploy(shop(Ledger.class));
        release.check();
        return release;
    }

    private static void failOnce(String entry) {
        FAILURES.put(entry, new IllegalStateException("The ledger is busy."));
    }

    /** Returns once the relay has dealt with every request. */
    private void quarantineDuringCatchUp(String entry) {
        FAILURES.put(entry, new PermanentFailureException("The entry is wrong."));
        catchUp("ledger");
        awaitRequestsSettled();
    }

    private void awaitRequestsSettled() {
        Deployed.eventually(() -> database.strings("SELECT channel FROM outbox_waiting WHERE available_at <= " + now()
                        + " OR error_kind IS NOT NULL")
                .isEmpty());
    }

    private UUID quarantined() {
        return operations()
                .find(EventCriteria.in(EventState.QUARANTINED), 1, Optional.empty())
                .events()
                .get(0)
                .id();
    }

    private BulkOutcome catchUp(String consumer) {
        return operations().catchUp(ALL, consumer, Deployed.WHY, progress -> {});
    }

    private OutboxOperations operations() {
        return new OperationsDatabase(database.operator, database.schema).as("olga");
    }

    private List<String> ledger() throws SQLException {
        awaitDrained();
        return ledgerSoFar();
    }

    private List<String> ledgerSoFar() throws SQLException {
        return database.strings(
                "SELECT REPLACE(name, 'ledger ', '') FROM effect WHERE name LIKE 'ledger %' ORDER BY id");
    }
}
