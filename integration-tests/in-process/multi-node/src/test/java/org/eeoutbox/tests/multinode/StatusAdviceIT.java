package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.TransactionalException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.DiagnosedOverview.Row;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.operations.view.Cause;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Brings about each cause of the status on a running node, and follows the row's advice until every row is healthy. */
@NullMarked
class StatusAdviceIT extends Releases {

    private static final String ORDERS = "orders";
    private static final String BILLING = "orders@billing";

    private final Postgres postgres = Postgres.builder().fsync(false).start();
    private final AtomicInteger calls = new AtomicInteger();
    private final BrokerIncidents broker = new BrokerIncidents(this);
    private CompletableFuture<Void> service;
    private Release release;
    private Connection otherSession;
    private Row shown;
    private @Nullable Release subscriber;

    List<Arguments> incidents() {
        return List.of(
                incident(Cause.UNSERVED, ORDERS, this::fireWithoutAChannel, "Start an application", this::start),
                incident(Cause.PAUSED, ORDERS, this::pause, "by olga: OPS-19", this::resume),
                incident(
                        Cause.CALLS_HANG,
                        BILLING,
                        () -> hang(3, 162),
                        "Billing.placed has been running for [\\d.]+ min. Restore",
                        this::restoreService),
                incident(
                        Cause.CALLS_HANG,
                        BILLING,
                        () -> hang(96, 47),
                        "Billing.placed has been running",
                        this::restoreService),
                incident(
                        Cause.CALLS_HANG,
                        BILLING,
                        () -> hang(1, 47),
                        "Billing.placed has been running",
                        this::restoreService),
                incident(
                        Cause.CALLS_HANG,
                        ORDERS,
                        () -> hangWithoutParking("5s"),
                        "Billing.placed has been running",
                        this::restoreService),
                incident(
                        Cause.TABLES_FAIL,
                        ORDERS,
                        this::holdInboxKey,
                        "holds an inbox key, and end it",
                        () -> otherSession.close()),
                incident(
                        Cause.ORDER_GAP,
                        BILLING,
                        () -> loseEvents(1),
                        "Sequence 2 of order 0 is missing.* repair .*header\\.",
                        this::repair),
                incident(
                        Cause.ORDER_GAP,
                        BILLING,
                        this::quarantineAfterGap,
                        "repair .*, and retry it",
                        this::repairAndRepublish),
                incident(
                        Cause.ORDER_GAP,
                        BILLING,
                        this::openBreakerByGaps,
                        "Sequence 2 of order \\d is missing",
                        this::repairEach),
                incident(
                        Cause.CIRCUIT_OPEN,
                        BILLING,
                        () -> fail(400, new NullPointerException()),
                        "Its calls fail with NullPointerException, .* Fix the cause",
                        this::restoreService),
                incident(
                        Cause.KEEPS_FAILING,
                        BILLING,
                        this::storeALongValue,
                        "^1 event keeps failing with SQL error 22001 \\(value too long for its column\\), \\d+ times so far. Fix the cause, or repair or discard it.$",
                        this::widenTheColumn),
                incident(
                        Cause.NOT_RUNNING,
                        BILLING,
                        broker::stopTheService,
                        "No node runs this consumer: the last one, \\d+@.*, stopped .* ago. Start its application",
                        broker::start),
                incident(
                        Cause.NOT_RUNNING,
                        BILLING,
                        broker::killTheService,
                        "has been silent for 20 min. If that still runs, check its pool",
                        broker::start),
                incident(
                        Cause.NOT_RUNNING,
                        BILLING,
                        broker::retireTheService,
                        "or forget a removed consumer",
                        () -> paste(shown.suggestions().get(0).command().replace(" --dry-run", ""))),
                incident(
                        Cause.NOT_RECEIVING,
                        BILLING,
                        broker::endTheStream,
                        "does not receive from the broker. Fix the cause that its log names",
                        broker::restart),
                incident(
                        Cause.STALLED,
                        BILLING,
                        broker::failWithoutParking,
                        "retried for [\\d.]+ min after IllegalStateException, .* Fix the cause",
                        this::restoreService),
                incident(
                        Cause.CALLS_HANG,
                        BILLING,
                        () -> broker.hangWithoutParking(service),
                        "Billing.placed has been running",
                        this::restoreService),
                incident(
                        Cause.BROKER_BACKLOG,
                        BILLING,
                        broker::fallBehind,
                        "1 h behind the broker; 'billing' takes the most time. .* raise outbox.consumer.orders.concurrency",
                        broker::raiseConcurrency),
                incident(
                        Cause.DESTINATIONS_DIFFER,
                        ORDERS,
                        broker::joinWithoutAConnector,
                        "kafka:orders on \\d+@.*, local on \\d+@.*. Stop the wrong node and replay",
                        () -> broker.stopTheWrongNode(confirmed())),
                incident(
                        Cause.CONSUMER_REMOVED,
                        BILLING,
                        this::removeWithAParkedEvent,
                        "discard them if it was removed",
                        () -> paste(confirmed())),
                incident(
                        Cause.CONSUMER_REMOVED,
                        BILLING,
                        this::removeWithAParkedEvent,
                        "discard them if it was removed",
                        this::retryInVainAndDiscard),
                incident(
                        Cause.BACKLOG,
                        ORDERS,
                        this::overload,
                        "min behind: .*'billing' takes the most time. Raise outbox.consumer.orders.concurrency",
                        this::raiseConcurrency),
                incident(
                        Cause.BACKLOG,
                        ORDERS,
                        () -> leaveOldEvents(1),
                        "min behind. Check that the application runs",
                        this::start),
                incident(
                        Cause.KEEPS_FAILING,
                        BILLING,
                        () -> fail(1, new IllegalStateException()),
                        "1 event keeps failing with IllegalStateException.* Fix the cause",
                        this::restoreService),
                incident(
                        Cause.UNKNOWN_TYPE,
                        ORDERS,
                        this::fireUnknownType,
                        "'parcel.sent'. Deploy its consumer",
                        () -> deploy(Sent.class, ParcelMailer.class)),
                incident(
                        Cause.REQUESTED_WAIT,
                        BILLING,
                        () -> fail(1, new RetryAfterException("busy", Duration.ofMinutes(30))),
                        "retry now",
                        this::restoreAndRetry),
                incident(
                        Cause.QUARANTINED,
                        BILLING,
                        this::quarantine,
                        "Fix the cause and retry it",
                        this::restoreAndRepublish),
                incident(
                        Cause.QUARANTINED,
                        BILLING,
                        this::failInTwoWays,
                        "1 event is quarantined",
                        this::restoreAndRetryAll),
                incident(
                        Cause.NOT_ROLLED_OUT,
                        ORDERS,
                        this::fireBeforeRollout,
                        "Raise outbox.channel.orders.rollout",
                        () -> restartWith("outbox.channel.orders.rollout", "100")),
                incident(
                        Cause.RETRYING,
                        BILLING,
                        this::failWithLongDelay,
                        "1 event will be retried after IllegalStateException",
                        this::restoreAndRetry),
                incident(Cause.SEE_CHANNEL, BILLING, this::pause, "Its channel 'orders' is paused", this::resume),
                incident(
                        Cause.SLOW_CALL,
                        ORDERS,
                        () -> hangWithoutParking("10min"),
                        "Billing.placed has been running for [\\d.]+ min",
                        this::restoreService),
                incident(
                        Cause.SEE_CONSUMER,
                        ORDERS,
                        this::quarantine,
                        "Its consumer 'billing'",
                        this::restoreAndRepublish),
                // Last, since its calls never give their connections back.
                incident(
                        Cause.CONSUMER_STOPPED,
                        BILLING,
                        this::hangOnAllThreads,
                        "Restart the node",
                        this::restartAfterHanging));
    }

    private static Arguments incident(Cause cause, String row, Executable trouble, String advice, Executable step) {
        return arguments(cause, row, trouble, advice, step);
    }

    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("incidents")
    void theAdvisedStepClearsTheCause(Cause cause, String name, Executable trouble, String advice, Executable step)
            throws Throwable {
        trouble.execute();
        eventually().untilAsserted(() -> {
            shown = row(name);
            assertThat(shown.cause()).as("%s", shown).isEqualTo(cause.code());
            assertThat(shown.status().reason()).containsPattern(advice);
            // A row's counts are read before its cause, so they can be a moment older.
            assertThat(shown.status().state() == State.OK)
                    .isEqualTo(EnumSet.of(Cause.SEE_CHANNEL, Cause.SLOW_CALL, Cause.SEE_CONSUMER)
                            .contains(cause));
        });
        assertThat(shown.status().reason().split(" ", -1)).hasSizeLessThanOrEqualTo(27);

        step.execute();

        eventually()
                .untilAsserted(() -> assertThat(
                                DiagnosedOverview.read(inspection, Map.of()).rows())
                        .allMatch(row -> row.cause().equals(Cause.NONE.code())
                                && row.status().pending().value()
                                                + row.status().waiting().value()
                                        == 0));
        assertThat(effects(cause == Cause.UNKNOWN_TYPE ? "mailer" : "billing"))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherExceptionIsLoggedAtOnce(boolean encrypted) {
        settings.put("outbox.attempts.min-delay", "1h");
        settings.put("outbox.attempts.max-delay", "1h");
        release = deploy(Shop.Placed.class, Shop.Paid.class, Poisoned.class);
        for (String order : List.of("null", "text")) {
            release.fire(List.of(encrypted ? new Shop.Paid(order, "card") : new Shop.Placed(order, 1)));
        }

        eventually().until(() -> row(BILLING).status().waiting().value() == 2);

        assertThat(logged("OUTBOX-323")).hasSize(2);
    }

    @ApplicationScoped
    static class Poisoned {
        @Incoming("orders")
        @Idempotent("billing")
        void placed(Shop.Placed event) {
            throw failure(event.order());
        }

        @Incoming("orders")
        @Idempotent("billing")
        void paid(Shop.Paid event) {
            throw failure(event.order());
        }

        private static RuntimeException failure(String order) {
            return order.equals("null") ? new NullPointerException() : new NumberFormatException();
        }
    }

    /**
     * WrongStoreIT, SharedGroupIT, RefusedStartIT and StatusFromReportsContract follow the advice for the first five. No release writes a
     * newer format yet, and the other three advise nothing.
     */
    @Test
    void theTableHasEveryCause() {
        Set<Cause> covered = EnumSet.of(
                Cause.WRONG_STORE,
                Cause.GROUP_SHARED,
                Cause.NAME_SHARED,
                Cause.PUBLISHING_FAILS,
                Cause.REPLAY_NEEDED,
                Cause.NEWER_FORMAT,
                Cause.EXTERNAL,
                Cause.PAUSE_BYPASSED,
                Cause.NONE);
        incidents().forEach(incident -> covered.add((Cause) incident.get()[0]));

        assertThat(covered).containsExactly(Cause.values());
    }

    @Override
    DatabaseServer startServer() {
        return postgres;
    }

    @BeforeEach
    void configure() throws SQLException {
        for (String table : List.of("quarantine", "blocked", "audit", "node", "call")) {
            database.execute("DELETE FROM outbox_" + table);
        }
        service = new CompletableFuture<>();
        otherSession = postgres.dataSource().getConnection();
        settings.put("outbox.payload.keys", "k1:AAECAwQFBgcICQoLDA0ODw==");
        settings.put("outbox.attempts.max", "1000");
        settings.put("outbox.attempts.min-delay", "20ms");
        settings.put("outbox.attempts.max-delay", "300ms");
    }

    @AfterEach
    void endTheIncident() throws SQLException {
        restoreService();
        otherSession.close();
        setLockTimeout("0");
        if (subscriber != null) {
            stop(subscriber);
            subscriber = null;
        }
    }

    private void start() {
        release = deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class, Shop.Shipping.class);
        release.node().startReports();
        eventually()
                .untilAsserted(() -> assertThat(inspection.consumersByChannel()).containsKey(ORDERS));
    }

    private void restartWith(String key, String value) {
        stop(release);
        settings.put(key, value);
        start();
    }

    /** Fires one event for each order. The quantities tell their effects apart. */
    private void fire(int orders, int firstQuantity) {
        release.fire(IntStream.range(0, orders)
                .mapToObj(n -> new Shop.Placed(Integer.toString(n), firstQuantity + n))
                .toList());
    }

    private void pause() {
        start();
        operations().pause(ORDERS, Deployed.WHY);
        fire(1, 0);
    }

    private void resume() {
        operations().resume(ORDERS, Deployed.WHY);
    }

    private void leaveOldEvents(int orders) throws SQLException {
        start();
        operations().pause(ORDERS, Deployed.WHY);
        fire(orders, 0);
        stop(release);
        resume();
        database.execute("UPDATE outbox_event SET occurred_at = occurred_at - INTERVAL '203' SECOND");
    }

    private void fireWithoutAChannel() throws SQLException {
        leaveOldEvents(1);
        database.execute("DELETE FROM outbox_shard");
        database.execute("DELETE FROM outbox_channel");
    }

    private void overload() throws SQLException {
        leaveOldEvents(100);
        Shop.billing = event -> LockSupport.parkNanos(Duration.ofMillis(1_500).toNanos());
        start();
    }

    /** The service answers only once four calls have reached it, which the default of one call at a time cannot do. */
    private void raiseConcurrency() {
        stop(release);
        calls.set(0);
        Shop.billing = event -> {
            if (calls.incrementAndGet() == 4) {
                service.complete(null);
            }
            service.join();
        };
        settings.put("outbox.consumer.orders.slow-after", "4min");
        settings.put("outbox.consumer.orders.concurrency", "4");
        start();
    }

    private void hang(int orders, int seconds) {
        settings.put("outbox.consumer.orders.timeout", "1d");
        calls.set(0);
        Shop.billing = event -> {
            calls.incrementAndGet();
            service.join();
        };
        start();
        fire(orders, 0);
        eventually().until(() -> calls.get() > 0);
        release.node().advance(Duration.ofSeconds(seconds));
    }

    private void hangWithoutParking(String slowAfter) {
        settings.put("outbox.consumer.orders.on-failure", "retry");
        settings.put("outbox.consumer.orders.slow-after", slowAfter);
        hang(1, 162);
    }

    private void hangOnAllThreads() {
        settings.put("outbox.consumer.orders.spare-threads", "1");
        hang(8, 30);
        eventually().until(() -> {
            release.node().advance(Duration.ofSeconds(30));
            return row(BILLING).cause().equals(Cause.CONSUMER_STOPPED.code());
        });
    }

    /** The node shares this JVM, so its calls and sessions have to be ended as the end of its process would. */
    private void restartAfterHanging() throws SQLException {
        stop(release);
        Sql.verbatim(otherSession)
                .execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction'");
        service.cancel(true);
        restoreService();
        database.execute("UPDATE outbox_waiting SET available_at = now() WHERE reason = 'running'");
        start();
    }

    private void restoreService() {
        Shop.billing = event -> {};
        service.complete(null);
    }

    private void holdInboxKey() throws SQLException {
        settings.put("outbox.consumer.orders.on-failure", "retry");
        leaveOldEvents(1);
        otherSession.setAutoCommit(false);
        Sql.verbatim(otherSession)
                .update("INSERT INTO outbox_inbox (consumer, event_id) SELECT 'billing', id FROM outbox_event");
        setLockTimeout("300ms");
        start();
        // The relay stores the failure once it sees that other events succeed.
        AtomicInteger quantity = new AtomicInteger();
        eventually().until(() -> {
            release.fire(List.of(new Shop.Placed(UUID.randomUUID().toString(), quantity.incrementAndGet())));
            return row(ORDERS).status().state() == State.DEGRADED;
        });
    }

    private void setLockTimeout(String timeout) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection()) {
            Sql.verbatim(connection).execute("ALTER SYSTEM SET lock_timeout = '" + timeout + "'");
            Sql.verbatim(connection).execute("SELECT pg_reload_conf()");
        }
    }

    /** A broker delivers sequences 1 and 3 of each order, as after its producer has discarded sequence 2. */
    private void loseEvents(int orders) {
        settings.put("outbox.inbox.billing.order", "reject");
        settings.put("mp.messaging.incoming.orders.connector", "smallrye-kafka");
        settings.put("mp.messaging.incoming.orders.group.id", "shop");
        Application application = new Application(database.nodes, Map.copyOf(settings), Shop.BEANS);
        Node node = new Node(application, database.nodes.source(), /* subscribes= */ true, new Link());
        subscriber = new Release(application, node);
        node.startHeartbeats();
        node.startReports();
        for (int sequence : List.of(1, 3)) {
            for (int order = 0; order < orders; order++) {
                assertThat(node.receive(message(order, sequence))).succeedsWithin(Duration.ofMinutes(1));
            }
        }
    }

    private static Envelope message(int order, int sequence) {
        Map<String, String> attributes = Map.of(
                "id", UUID.randomUUID().toString(),
                "source", "/other",
                "type", "order.placed",
                "aggregatetype", "order",
                "subject", Integer.toString(order),
                "sequence", Integer.toString(sequence),
                "previoussequence", Integer.toString(sequence - 1));
        String payload = "{\"order\":\"" + order + "\",\"quantity\":" + sequence + order + "}";
        return new Envelope(EventMetadata.of(attributes, Map.of()), payload.getBytes(StandardCharsets.UTF_8));
    }

    private void quarantineAfterGap() {
        settings.put("outbox.attempts.max", "1");
        settings.put("outbox.consumer.orders.circuit-breaker", "false");
        loseEvents(1);
    }

    private void openBreakerByGaps() {
        loseEvents(6);
        eventually()
                .until(() -> !database.strings("SELECT id FROM outbox_waiting WHERE error_kind = 'circuit-open'")
                        .isEmpty());
    }

    private void repair() throws Exception {
        paste(confirmed());
    }

    private String confirmed() {
        return shown.suggestions().get(0).command().replace("--dry-run", "--yes");
    }

    private void removeWithAParkedEvent() throws SQLException {
        failWithLongDelay();
        eventually().until(() -> row(BILLING).status().waiting().value() == 1);
        Shop.billing = event -> {};
        release.fire(List.of(new Shop.Placed("sound", 1)));
        eventually()
                .until(() -> database.strings("SELECT id FROM outbox_published").size() == 2);
        stop(release);
        deploy(Shop.Placed.class, Shop.Shipping.class).node().startReports();
        makeRetriesOverdue();
    }

    private void retryInVainAndDiscard() throws Exception {
        String id = database.strings("SELECT id FROM outbox_published WHERE aggregateid = '0'")
                .get(0);
        String discard = "outboxctl discard " + id + " --reason OPS-17 --yes";
        paste("outboxctl retry " + id + " --reason OPS-17");
        database.execute("UPDATE outbox_waiting SET available_at = now()");
        assertThat(paste("! " + discard)).contains("a minute overdue");
        makeRetriesOverdue();
        paste(discard);
    }

    private void makeRetriesOverdue() throws SQLException {
        database.execute(
                "UPDATE outbox_waiting SET available_at = now() - INTERVAL '2' MINUTE, occurred_at = now() - INTERVAL '1' HOUR");
    }

    private void repairEach() throws SQLException {
        Repair repair = Repair.headerChanges(Map.of("ce.previoussequence", ""));
        for (String id : database.strings("SELECT id FROM outbox_waiting UNION SELECT id FROM outbox_event")) {
            operations().repair(UUID.fromString(id), repair, Deployed.WHY);
        }
    }

    private void repairAndRepublish() throws Exception {
        paste(shown.suggestions().get(0).command());
        repair();
        retryShownEvent();
    }

    private void fail(int orders, RuntimeException failure) {
        Shop.billing = event -> {
            throw failure;
        };
        start();
        fire(orders, 0);
    }

    /** The exception is wrapped as by a flush at the commit. */
    private void storeALongValue() {
        Shop.billing = event -> {
            try {
                Shop.effect("secret".repeat(50));
            } catch (IllegalStateException e) {
                throw new TransactionalException("rolled back", e.getCause());
            }
        };
        start();
        fire(1, 0);
    }

    private void widenTheColumn() throws Exception {
        assertThat(shown.event().failure().orElseThrow().kind()).isEqualTo("TransactionalException");
        database.execute("ALTER TABLE effect ALTER COLUMN name TYPE varchar(300)");
    }

    private void failWithLongDelay() {
        settings.put("outbox.attempts.min-delay", "1h");
        settings.put("outbox.attempts.max-delay", "1h");
        fail(1, new IllegalStateException());
    }

    private void quarantine() {
        fail(1, new PermanentFailureException("no such product"));
    }

    private void failInTwoWays() {
        failWithLongDelay();
        eventually()
                .until(() -> !database.strings("SELECT id FROM outbox_waiting WHERE attempts > 0")
                        .isEmpty());
        Shop.billing = event -> {
            throw new PermanentFailureException("no such product");
        };
        release.fire(List.of(new Shop.Placed("other", 1)));
    }

    private void restoreAndRetryAll() throws Exception {
        restoreService();
        String retry = shown.suggestions().get(1).command();
        assertThat(paste("outboxctl status")).contains("For billing on orders, once the cause is fixed: " + retry);
        paste(retry.replace("--dry-run", "--yes"));
    }

    private void restoreAndRetry() throws Exception {
        restoreService();
        paste("outboxctl retry --consumer billing --reason OPS-17");
    }

    private void restoreAndRepublish() throws Exception {
        restoreService();
        shown = row(BILLING);
        String logged = database.strings("SELECT id FROM outbox_published").get(0);
        assertThat(paste("outboxctl status"))
                .containsPattern("orders +degraded +0 +0 +1 +1 ")
                .contains("order.placed of order 0: outboxctl show " + logged + " --consumer billing")
                .doesNotContain(shown.event().id().toString());
        assertThat(paste(shown.suggestions().get(0).command())).contains("no such product");
        retryShownEvent();
    }

    private void retryShownEvent() throws Exception {
        paste("outboxctl retry " + shown.suggestions().get(0).command().split(" ", -1)[2] + " --reason OPS-17");
    }

    private void fireUnknownType() {
        settings.put("outbox.consumer.orders.unknown-types", "keep");
        release = deploy(Placed.class, Sent.class, Billing.class);
        release.fire(List.of(new Sent("1")));
        eventually()
                .until(() -> !database.strings("SELECT id FROM outbox_waiting").isEmpty());
        stop(release);
    }

    private void fireBeforeRollout() {
        settings.put("outbox.channel.orders.rollout", "0");
        start();
        fire(1, 0);
    }

    private OutboxOperations operations() {
        return new OperationsDatabase(database.operator, database.schema).as("olga");
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1));
    }
}
