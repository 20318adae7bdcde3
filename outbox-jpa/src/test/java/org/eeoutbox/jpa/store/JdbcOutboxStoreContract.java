package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.SchemaVersions;
import org.eeoutbox.jpa.store.backlog.JdbcBacklog;
import org.eeoutbox.jpa.store.backlog.StrandedCopies;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.testing.BacklogContract;
import org.eeoutbox.testing.OutboxStoreContract;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the store must do on every database, beyond what every store must do. */
abstract class JdbcOutboxStoreContract extends OutboxStoreContract implements BacklogContract {

    private Schema schema;
    private OutboxStore store;

    /** A database whose connections may be used by several threads; emptied before each test. */
    abstract DataSource dataSource();

    /** The same as the relay sees it, which may have fewer rights; the tables are there. */
    DataSource ofRelay() {
        return dataSource();
    }

    /** What the tables are called. */
    TableNames names() {
        return TableNames.DEFAULT;
    }

    @BeforeEach
    void emptyTables() throws SQLException {
        schema = new Schema(dataSource(), Schema.Mode.CREATE, names());
        schema.dialect();
        for (String table : List.of(
                "outbox_event",
                "outbox_waiting",
                "outbox_blocked",
                "outbox_quarantine",
                "outbox_published",
                "outbox_shard",
                "outbox_channel")) {
            execute("DELETE FROM " + table);
        }
        store = store(8);
        store.open(Set.of("orders", "billing"));
    }

    @Override
    public OutboxStore store() {
        return store;
    }

    @Override
    public Backlog backlog() {
        return new JdbcBacklog(ofRelay(), schema, 8);
    }

    @Override
    protected OutboxStore another() {
        return store(8);
    }

    @Override
    public void put(ShardId shard, String aggregateId, Integer sequence, String payload) {
        try {
            insert(shard.channel(), shard.shard(), aggregateId, sequence, payload);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void headersCountTowardsAClaimsBytes() throws SQLException {
        for (int i = 1; i <= 10; i++) {
            put(SHARD, "a", i, "x");
        }
        execute("UPDATE outbox_event SET headers = '{\"trace\":\"" + "h".repeat(60_000) + "\"}'");

        try (Claim claim = store.claim(SHARD, new OutboxStore.Limits(100, 150_000, Duration.ofSeconds(30)))
                .orElseThrow()) {
            assertThat(claim.events())
                    .hasSize(3)
                    .allMatch(each ->
                            each.event().message().headers().get("trace").length() == 60_000);
            assertThat(claim.more()).isTrue();
        }
    }

    @Override
    protected void corrupt(String payload) {
        change("UPDATE outbox_event SET headers = '[1' WHERE payload = ?", payload);
    }

    @Override
    protected void makeNewer(String payload) {
        change("UPDATE outbox_event SET format = 2 WHERE payload = ?", payload);
    }

    @Override
    protected void letWaitingBeDue() {
        change("UPDATE outbox_waiting SET available_at = CURRENT_TIMESTAMP WHERE available_at IS NOT NULL", null);
    }

    @Override
    public void pause(String channel, boolean paused) {
        change(
                "UPDATE outbox_channel SET paused_since = " + (paused ? "CURRENT_TIMESTAMP" : "NULL")
                        + " WHERE channel = '" + channel + "'",
                null);
    }

    @Override
    protected List<String> waiting() {
        return payloads("outbox_waiting");
    }

    @Override
    protected List<String> quarantined() {
        return payloads("outbox_quarantine");
    }

    @Override
    protected String lastError() {
        return texts("SELECT error FROM outbox_waiting UNION ALL SELECT error FROM outbox_quarantine")
                .get(0);
    }

    @Override
    protected int attempts() {
        return Integer.parseInt(texts("SELECT MAX(attempts) FROM (SELECT attempts FROM outbox_waiting"
                        + " UNION ALL SELECT attempts FROM outbox_quarantine) a")
                .get(0));
    }

    @Test
    void anEventKeepsFailingFromItsFifthAttemptUntilItsQuarantine() {
        ShardId shard = new ShardId("orders", 3);
        put(shard, "a", 1, "fails");
        put(shard, "a", 2, "behind it");
        Set<String> channels = Set.of("orders", "billing", "unregistered");
        for (int attempt = 1; attempt <= 6; attempt++) {
            Optional<Duration> delay = attempt < 6 ? Optional.of(Duration.ofHours(1)) : Optional.empty();
            letWaitingBeDue();
            try (Claim claim = store.claim(shard, LIMITS).orElseThrow()) {
                Failed failed = new Failed(claim.events().get(0), true, "Refused", "refused", delay, true);
                claim.settle(new Outcome(List.of(), List.of(failed)));
            }
            assertThat(backlog().failing(channels)).isEqualTo(attempt == 5 ? Map.of("orders", 1L) : Map.of());
        }
    }

    private List<String> payloads(String table) {
        List<String> payloads = new ArrayList<>();
        query("SELECT payload FROM " + table + " ORDER BY position", row -> {
            byte[] payload = row.getBytes(1);
            payloads.add(payload == null ? null : new String(payload, StandardCharsets.UTF_8));
        });
        return payloads;
    }

    List<String> texts(String sql) {
        List<String> texts = new ArrayList<>();
        query(sql, row -> texts.add(row.getString(1)));
        return texts;
    }

    private interface RowReader {
        void read(ResultSet row) throws SQLException;
    }

    private void query(String sql, RowReader reader) {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(schema.text(sql))) {
            while (row.next()) {
                reader.read(row);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void change(String sql, String payload) {
        try (Connection connection = dataSource().getConnection();
                PreparedStatement update = connection.prepareStatement(schema.text(sql))) {
            if (payload != null) {
                update.setBytes(1, payload.getBytes(StandardCharsets.UTF_8));
            }
            update.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aReplaySaysSo() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        String columns = Schema.EVENT_COLUMNS;
        execute("INSERT INTO outbox_waiting (" + columns + ", reason, available_at) SELECT " + columns
                + ", 'replay', occurred_at FROM outbox_event");
        letWaitingBeDue();
        try (Claim claim = store.claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(claim.events()).extracting(Claimed::isReplay).containsExactly(true, false);
        }
    }

    @Test
    void anErrorOfAnyLengthAndContentIsWrittenDown() {
        put(SHARD, "a", 1, "a1");
        String hostile = "it's \"quoted\" \0 \ud83d " + "x".repeat(100_000);
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        claim.settle(new Outcome(
                List.of(), List.of(new Failed(claim.events().get(0), true, hostile, hostile, Optional.empty(), true))));
        assertThat(quarantined()).containsExactly("a1");
        assertThat(lastError()).startsWith("it's \"quoted\" \ufffd \ufffd xxx").hasSizeLessThanOrEqualTo(2_000);
    }

    @Test
    void aUnicodeDatabaseKeepsTheExactTextOfAFailure() {
        String text = "Gebühr: 500 € 💶";
        assertThat(quarantineWith(store, text)).containsExactly(text, text, text, text);
    }

    /** Returns the stored kind, error, stack trace and consumer of a failure that has this text in each. */
    List<String> quarantineWith(OutboxStore relay, String text) {
        put(SHARD, "a", 1, "a1");
        Claim claim = relay.claim(SHARD, LIMITS).orElseThrow();
        Claimed event = claim.events().get(0).withStackTrace(text).withFailedConsumer(text);
        claim.settle(new Outcome(List.of(), List.of(new Failed(event, true, text, text, Optional.empty(), true))));
        return Stream.of("error_kind", "error", "stack_trace", "failed_consumer")
                .map(column ->
                        texts("SELECT " + column + " FROM outbox_quarantine").get(0))
                .toList();
    }

    @Test
    void aLateSettlementLeavesOutATextThatTheDatabaseRefuses() throws SQLException {
        put(SHARD, "a", 1, "a1");
        put(SHARD, "b", 1, "b1");
        List<Claimed> events;
        try (Claim claim = store.claim(SHARD, LIMITS).orElseThrow()) {
            events = claim.events();
        }
        Failed failed = new Failed(events.get(0), true, "Declined", "card 4111", Optional.empty(), true);
        execute("ALTER TABLE outbox_quarantine ADD CONSTRAINT no_cards CHECK (error NOT LIKE '%4111%')");
        try {
            assertThat(store.settle(SHARD, new Outcome(List.of(events.get(1)), List.of(failed))))
                    .isEqualTo(1);
        } finally {
            execute("ALTER TABLE outbox_quarantine DROP CONSTRAINT no_cards");
        }
        assertThat(quarantined()).containsExactly("a1");
        assertThat(attempts()).isEqualTo(1);
        assertThat(lastError()).contains("refused");
        assertThat(texts("SELECT error_kind FROM outbox_quarantine")).containsExactly("Declined");
    }

    @Test
    void headersOfAnyDepthAreUnreadableAndNoMore() {
        put(SHARD, "a", 1, "a1");
        change("UPDATE outbox_event SET headers = '" + "{\"a\":".repeat(5_000) + "' WHERE payload = ?", "a1");
        try (Claim claim = store.claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(claim.events())
                    .singleElement()
                    .matches(event -> event.fault().isPresent());
        }
    }

    @Test
    void aRowThatNamesNoAggregateHoldsUpItsLikeToo() {
        holdsUpItsLike(" ");
    }

    final void holdsUpItsLike(String aggregateId) {
        put(SHARD, aggregateId, 1, "a1");
        put(SHARD, aggregateId, 2, "a2");
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        giveUp(claim, claim.events().get(0));
        assertThat(quarantined()).containsExactly("a1");

        Claim next = store.claim(SHARD, LIMITS).orElseThrow();
        assertThat(next.events()).isEmpty();
        next.settle(Outcome.NONE);
        assertThat(waiting()).containsExactly("a2");
    }

    /** As a crash of the database's server, or a fail-over to a server that had not heard of it yet, can make it. */
    @Test
    void whatAnotherNodeBlocksIsSeenAlsoIfAnEarlierChangeWasLost() throws SQLException {
        put(SHARD, "a", 1, "a1");
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        giveUp(claim, claim.events().get(0));
        store.claim(SHARD, LIMITS).orElseThrow().close();
        execute("UPDATE outbox_shard SET blocked = 0");
        execute("DELETE FROM outbox_blocked");

        put(SHARD, "b", 1, "b1");
        put(SHARD, "b", 2, "b2");
        put(SHARD, "a", 2, "a2");
        Claim other = another().claim(SHARD, LIMITS).orElseThrow();
        giveUp(other, other.events().get(0));
        try (Claim next = store.claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(next.events())
                    .singleElement()
                    .extracting(event -> event.event().message().aggregateId())
                    .isEqualTo("a");
        }
    }

    @Test
    void aLateFailureCountsOnlyForTheLastTry() throws SQLException {
        for (String since :
                List.of("reason = 'replay'", "payload = NULL", "available_at = CURRENT_TIMESTAMP", "attempts = 7")) {
            emptyTables();
            Claimed late = lateInRetry();
            execute("UPDATE outbox_waiting SET " + since);
            List<String> attempts = texts("SELECT attempts FROM outbox_waiting");
            Failed givenUp = new Failed(late, true, "kind", "late", Optional.empty(), true);
            store.settle(SHARD, new Outcome(List.of(), List.of(later(late))));
            store.settle(SHARD, new Outcome(List.of(), List.of(givenUp)));
            assertThat(texts("SELECT id FROM outbox_quarantine")).as(since).isEmpty();
            assertThat(texts("SELECT attempts FROM outbox_waiting")).as(since).isEqualTo(attempts);
        }
    }

    @Test
    void aLateFailureOfTheLastTryCounts() throws SQLException {
        Claimed late = lateInRetry();
        store.settle(SHARD, new Outcome(List.of(), List.of(later(late))));
        assertThat(texts("SELECT attempts FROM outbox_waiting")).containsExactly("2");
    }

    /** The broker has the event, although another relay's try has failed since. */
    @Test
    void aLateConfirmationCountsAlsoAfterAnotherTry() throws SQLException {
        Claimed late = lateInRetry();
        execute("UPDATE outbox_waiting SET attempts = 2, available_at = CURRENT_TIMESTAMP");
        assertThat(store.settle(SHARD, Outcome.published(List.of(late)))).isEqualTo(1);
        assertThat(waiting()).isEmpty();
    }

    @Test
    void aLateConfirmationDoesNotStandForARepairedEvent() throws SQLException {
        for (String repair : List.of(
                "payload = NULL",
                "headers = '{\"a\":\"b\"}'",
                "content_type = 'application/json'",
                "reason = 'replay'")) {
            emptyTables();
            Claimed late = lateInRetry();
            execute("UPDATE outbox_waiting SET " + repair);
            assertThat(store.settle(SHARD, Outcome.published(List.of(late))))
                    .as(repair)
                    .isZero();
            assertThat(waiting()).as(repair).hasSize(1);
        }
    }

    @Test
    void aLateConfirmationOfACopyDoesNotStandForTheNextCopy() throws SQLException {
        lateInRetry();
        execute("UPDATE outbox_waiting SET reason = 'replay'");
        Claim copy = store.claim(SHARD, LIMITS).orElseThrow();
        copy.close();
        execute("UPDATE outbox_waiting SET available_at = CURRENT_TIMESTAMP");
        assertThat(store.settle(SHARD, Outcome.published(copy.events()))).isZero();
        assertThat(waiting()).containsExactly("x");
    }

    /** A server that takes over may not have heard of an event, and gives its position to another one. */
    @Test
    void aLateAnswerIsForItsEventAndNotForItsPosition() throws SQLException {
        insert("orders", 3, "a", null, "x");
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        claim.close();
        execute("UPDATE outbox_event SET id = "
                + schema.dialect().uuidParameter().replace("?", "'" + UUID.randomUUID() + "'"));
        assertThat(store.settle(SHARD, Outcome.published(claim.events()))).isZero();
        store.settle(SHARD, new Outcome(List.of(), List.of(later(claim.events().get(0)))));
        assertThat(payloads("outbox_event")).containsExactly("x");
    }

    /** By a node that only stores events and came first, when nobody knew the channel's number. */
    @Test
    void eventsInAShardThatNoRelayWouldLookIntoKeepItFromStarting() throws SQLException {
        schema().requireShards(Set.of("new"), 16, dataSource());
        insert("new", 13, "a", 1, "x");
        assertThatThrownBy(() -> store(8).open(Set.of("new")))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("shard 13");
        OutboxStore fitting = store(16);
        fitting.open(Set.of("new"));
        assertThat(fitting.pending(Set.of("new"))).containsExactly(new ShardId("new", 13));
    }

    @Test
    void onlyAWaitThatAConsumerHasAskedForCountsTowardsTheAge() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        execute("UPDATE outbox_event SET occurred_at = '2020-01-01 00:00:00'");
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        Optional<Duration> day = Optional.of(Duration.ofDays(1));
        claim.settle(new Outcome(
                List.of(), List.of(new Failed(claim.events().get(0), false, Failed.RETRY_AFTER, "busy", day, true))));

        assertThat(backlog().read(Set.of("orders")).get("orders").retryAfterAge())
                .hasValueSatisfying(age -> assertThat(age).isGreaterThan(Duration.ofDays(365)));

        execute("UPDATE outbox_waiting SET error_kind = 'IOException'");
        assertThat(backlog().read(Set.of("orders")).get("orders").retryAfterAge())
                .isEmpty();
    }

    @Test
    void theBacklogKnowsWhenTheNextWaitingEventIsDue() throws SQLException {
        Set<String> channels = Set.of("orders", "billing", "unheard-of");
        insert("orders", 3, "a", 1, "a1");
        insert("orders", 3, "a", 2, "a2");
        assertThat(backlog().untilDue(channels)).isEmpty();

        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        Optional<Duration> day = Optional.of(Duration.ofDays(1));
        claim.settle(new Outcome(List.of(), List.of(new Failed(claim.events().get(0), true, "kind", "x", day, true))));
        store.claim(SHARD, LIMITS).orElseThrow().settle(Outcome.NONE);
        assertThat(waiting()).containsExactlyInAnyOrder("a1", "a2");
        assertThat(backlog().untilDue(channels))
                .hasValueSatisfying(
                        time -> assertThat(time).isBetween(Duration.ofMinutes(1430), Duration.ofMinutes(1441)));
        assertThat(backlog().untilDue(Set.of("billing"))).isEmpty();

        execute(
                "UPDATE outbox_waiting SET shard = -1, available_at = '2020-01-01 00:00:00' WHERE available_at IS NOT NULL");
        assertThat(backlog().untilDue(channels)).contains(Duration.ZERO);
        pause("orders", true);
        assertThat(backlog().untilDue(channels)).isEmpty();
    }

    /** As after a release that has given a channel another name. */
    @Test
    void eventsOfAChannelThatNobodyServesAnyMoreAreNoticed() throws SQLException {
        store.open(Set.of("renamed"));
        insert("renamed", 3, "a", null, "x");
        JdbcBacklog tables = new JdbcBacklog(ofRelay(), schema(), 8);
        assertThat(tables.deserted(Set.of("orders"))).isEmpty();
        execute("UPDATE outbox_event SET occurred_at = '2026-01-01 00:00:00'");
        assertThat(tables.deserted(Set.of("orders"))).containsExactly("renamed");
        assertThat(tables.deserted(Set.of("orders", "renamed"))).isEmpty();
    }

    /** As after a release that has renamed a consumer. Until its events are overdue, another deployment may have it. */
    @Test
    void parkedEventsThatNobodyRetriesAreNamedOnce() throws SQLException {
        store.open(Set.of("orders@billing"));
        insert("orders@billing", 3, "a", null, "x");
        AtomicLong clock = new AtomicLong();
        StrandedCopies stranded = new StrandedCopies(clock::get);
        stranded.watch(Set.of("billing", "orders@billing"));
        try (StoreLog log = new StoreLog()) {
            execute("UPDATE outbox_event SET occurred_at = '2036-01-01 00:00:00'");
            stranded.check(backlog());
            execute("UPDATE outbox_event SET occurred_at = '2026-01-01 00:00:00'");
            store(8).open(Set.of("orders", "orders@billing"));
            pause("orders@billing", true);
            stranded.check(backlog());
            pause("orders@billing", false);
            assertThat(log.lines("OUTBOX-354")).isEmpty();

            assertThat(stranded.isCheckDue()).isFalse();
            clock.set(Duration.ofMinutes(1).toNanos());
            assertThat(stranded.isCheckDue()).isTrue();
            stranded.check(backlog());
            stranded.check(backlog());
            assertThat(log.lines("OUTBOX-354")).singleElement().asString().contains("overdue", "consumer 'billing'");

            OutboxStore withoutParking = store(8);
            withoutParking.offer(List.of(new OutboxStore.ServedConsumer("orders", "billing", true)));
            withoutParking.open(Set.of("orders"));
            assertThat(log.lines("OUTBOX-354")).hasSize(1);

            store(8).open(Set.of("orders", "orders@invoicing"));
            assertThat(log.lines("OUTBOX-354")).hasSize(2);
            assertThat(log.lines("OUTBOX-104")).isEmpty();

            insert("orders", 3, "b", null, "x");
            execute("UPDATE outbox_event SET occurred_at = '2026-01-01 00:00:00'");
            store(8).open(Set.of("billing"));
            assertThat(log.lines("OUTBOX-104")).as("for an ordinary channel").hasSize(1);
        }
    }

    /** The relay still delivers that channel, for requests to reprocess, but nothing moves a quarantined copy. */
    @Test
    void quarantinedCopiesAreNamedAfterParkingIsTurnedOffButRequestsAreNot() throws SQLException {
        store.open(Set.of("orders@billing"));
        insert("orders@billing", 3, "a", null, "x");
        try (OutboxStore.Claim claim = store.claim(
                        new ShardId("orders@billing", 3), new OutboxStore.Limits(1, 1_000, Duration.ofMinutes(1)))
                .orElseThrow()) {
            var failed = new OutboxStore.Failed(claim.events().get(0), true, "Rejected", "no", Optional.empty(), true);
            claim.settle(new OutboxStore.Outcome(List.of(), List.of(failed)));
        }
        OutboxStore withoutParking = store(8);
        withoutParking.offer(List.of(new OutboxStore.ServedConsumer("orders", "billing", true)));
        try (StoreLog log = new StoreLog()) {
            withoutParking.open(Set.of("orders"));
            assertThat(log.lines("OUTBOX-354"))
                    .singleElement()
                    .asString()
                    .contains(
                            "'orders' has parked events of 'billing'",
                            "quarantined",
                            "outbox.consumer.orders.on-failure=park");

            execute("UPDATE outbox_quarantine SET format = " + ReprocessRequest.FORMAT);
            withoutParking.open(Set.of("orders"));
            assertThat(log.lines("OUTBOX-354")).hasSize(1);
        }
    }

    /** Or a consumer that reads a replay would wait for what nobody sends. */
    @Test
    void historyNamesThePredecessorWithWhichAnEventWasSent() throws SQLException {
        insert("orders", 3, "a", 1, "a1");
        insert("orders", 3, "a", 2, "a2");
        insert("orders", 3, "a", 3, "a3");
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        claim.settle(new Outcome(
                List.of(claim.events().get(0)),
                List.of(new Failed(claim.events().get(1), true, "kind", "error", Optional.empty(), false))));
        claim = store.claim(SHARD, LIMITS).orElseThrow();
        claim.settle(Outcome.published(claim.events()));
        assertThat(texts("SELECT previous_sequence FROM outbox_published WHERE sequence = 3"))
                .containsExactly("1");
    }

    /** An event that has failed once and is claimed again; that claim has ended without an answer. */
    private Claimed lateInRetry() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        claim.settle(new Outcome(List.of(), List.of(later(claim.events().get(0)))));
        letWaitingBeDue();
        Claim late = store.claim(SHARD, LIMITS).orElseThrow();
        late.close();
        return late.events().get(0);
    }

    @Test
    void anEventThatFailsAgainLeavesItsAggregateBlockedAsItIs() throws SQLException {
        Claimed event = lateInRetry();
        List<String> since = texts("SELECT since FROM outbox_blocked");
        List<String> number = texts("SELECT blocked FROM outbox_shard ORDER BY channel, shard");
        store.settle(SHARD, new Outcome(List.of(), List.of(later(event))));
        letWaitingBeDue();
        Claim last = store.claim(SHARD, LIMITS).orElseThrow();
        giveUp(last, last.events().get(0));

        assertThat(quarantined()).containsExactly("x");
        assertThat(texts("SELECT since FROM outbox_blocked")).hasSize(1).isEqualTo(since);
        assertThat(texts("SELECT blocked FROM outbox_shard ORDER BY channel, shard"))
                .isEqualTo(number);
    }

    @Test
    void manyEventsThatStandBehindAnotherComeBackInOrder() throws SQLException {
        lateInRetry();
        List<String> behind = new ArrayList<>();
        try (Connection connection = dataSource().getConnection();
                PreparedStatement insert = connection.prepareStatement(schema.text("INSERT INTO outbox_waiting"
                        + " (channel, shard, id, aggregatetype, aggregateid, type, schema_version, content_type,"
                        + " occurred_at, sequence, reason) VALUES ('orders', 3, ?, 'order', 'a', 'order.placed', 1,"
                        + " 'text/plain', CURRENT_TIMESTAMP, ?, 'blocked')"))) {
            for (int sequence = 2; sequence < 2_100; sequence++) {
                insert.setObject(1, schema.dialect().parameter(UUID.randomUUID()));
                insert.setInt(2, sequence);
                insert.addBatch();
                behind.add(Integer.toString(sequence));
            }
            insert.executeBatch();
        }
        letWaitingBeDue();
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        claim.settle(Outcome.published(claim.events()));

        List<String> order = new ArrayList<>();
        for (int step = 0; step < 2; step++) {
            Claim next = store.claim(SHARD, new OutboxStore.Limits(1_200, LIMITS.bytes(), LIMITS.maxHold()))
                    .orElseThrow();
            next.events()
                    .forEach(row ->
                            order.add(Long.toString(row.event().sequence().orElseThrow())));
            next.settle(Outcome.published(next.events()));
        }
        order.addAll(texts("SELECT sequence FROM outbox_event ORDER BY position"));
        assertThat(order).isEqualTo(behind);
        assertThat(waiting()).isEmpty();
    }

    private static Failed later(Claimed event) {
        return new Failed(event, true, "kind", "error", Optional.of(Duration.ofHours(1)), true);
    }

    private static void giveUp(Claim claim, Claimed event) {
        claim.settle(new Outcome(List.of(), List.of(new Failed(event, true, "kind", "error", Optional.empty(), true))));
    }

    @Test
    void whatIsPublishedIsKeptAsHistory() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        insert("orders", 3, "a", 2, "y");
        Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
        claim.settle(Outcome.published(claim.events()));
        assertThat(payloads("outbox_published")).containsExactly("x", "y");
        assertThat(texts("SELECT COUNT(*) FROM outbox_published WHERE published_at IS NULL"))
                .containsExactly("0");
    }

    @Test
    void withoutRetentionWhatIsPublishedIsGone() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        OutboxStore forgetful = new JdbcOutboxStore(ofRelay(), schema(), 8, false);
        Claim claim = forgetful.claim(SHARD, LIMITS).orElseThrow();
        assertThat(claim.settle(Outcome.published(claim.events()))).isEqualTo(1);
        assertThat(payloads("outbox_published")).isEmpty();
        assertThat(payloads("outbox_event")).isEmpty();
    }

    Schema schema() {
        return new Schema(dataSource(), Schema.Mode.VALIDATE, names());
    }

    OutboxStore store(int shards) {
        return new JdbcOutboxStore(ofRelay(), schema(), shards, true);
    }

    @Test
    void manyNodesOpenTheSameChannelsAtOnce() throws Exception {
        execute("DELETE FROM outbox_shard");
        execute("DELETE FROM outbox_channel");
        ExecutorService nodes = Executors.newFixedThreadPool(20);
        CountDownLatch start = new CountDownLatch(1);
        List<Future<?>> opened = new ArrayList<>();
        for (int node = 0; node < openers(); node++) {
            opened.add(nodes.submit(() -> {
                start.await();
                store(8).open(Set.of("billing", "orders"));
                return null;
            }));
        }
        start.countDown();
        for (Future<?> node : opened) {
            node.get();
        }
        nodes.shutdown();
        assertThat(count("outbox_shard")).isEqualTo(16);
    }

    /** H2 registers by an insert that two sessions cannot run at once; it is embedded in one node anyway. */
    int openers() {
        return 20;
    }

    @Test
    void aChangedNumberOfShardsIsRefused() {
        assertThatThrownBy(() -> store(4).open(Set.of("orders")))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("'orders'")
                .hasMessageContaining("outbox.shards");
    }

    @Test
    void aChangedNumberOfShardsIsRefusedAsLongAsThereIsAnEvent() throws SQLException {
        for (String table : List.of("outbox_event", "outbox_waiting", "outbox_quarantine")) {
            insert("orders", 3, "a", 1, "x");
            if (!table.equals("outbox_event")) {
                Claim claim = store.claim(SHARD, LIMITS).orElseThrow();
                Optional<Duration> retry =
                        table.equals("outbox_waiting") ? Optional.of(Duration.ofDays(1)) : Optional.empty();
                claim.settle(new Outcome(
                        List.of(), List.of(new Failed(claim.events().get(0), true, "kind", "error", retry, true))));
            }
            assertThat(payloads(table)).hasSize(1);
            pause("orders", true);
            assertThatThrownBy(() -> store(4).open(Set.of("orders")))
                    .as(table)
                    .isInstanceOf(OutboxConfigurationException.class)
                    .hasMessageContaining("drained and paused");
            pause("orders", false);
            execute("DELETE FROM " + table);
            execute("DELETE FROM outbox_blocked");
        }
    }

    @Test
    void aDrainedAndPausedChannelCanBeDividedAnew() throws SQLException {
        pause("orders", true);
        store(4).open(Set.of("orders"));
        store(16).open(Set.of("orders"));
        store(16).open(Set.of("orders"));
        pause("orders", false);
        assertThat(texts("SELECT shards FROM outbox_channel WHERE channel = 'orders'"))
                .containsExactly("16");
        insert("orders", 15, "a", 1, "x");
        try (Claim claim = store(16).claim(new ShardId("orders", 15), LIMITS).orElseThrow()) {
            assertThat(claim.events()).hasSize(1);
        }
        assertThatThrownBy(() -> store(8).open(Set.of("orders")))
                .as("it is not paused any more")
                .isInstanceOf(OutboxConfigurationException.class);
    }

    @Test
    void aNodeThatOnlyStoresEventsIsToldOfAnotherNumberOfShards() {
        Schema schema = schema();
        schema.requireShards(Set.of("orders", "not-yet-known"), 8, dataSource());
        assertThatThrownBy(() -> schema.requireShards(Set.of("billing", "orders"), 16, dataSource()))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("'billing'")
                .hasMessageContaining("outbox.shards is 16");
    }

    @Test
    void anEventComesBackAsItWasStored() throws SQLException {
        String text = "é 漢 🎉 \u202Eשלום\u202C \"quoted\" 'single' \\ \n\t";
        UUID id = UUID.randomUUID();
        Instant occurredAt = Instant.parse("2026-10-25T01:30:00.123456Z");
        try (Connection connection = dataSource().getConnection();
                PreparedStatement insert = connection.prepareStatement(schema.text("INSERT INTO outbox_event"
                        + " (channel, shard, id, aggregatetype, aggregateid, type,"
                        + " schema_version, content_type, occurred_at, sequence, previous_sequence, headers,"
                        + " payload) VALUES ('orders', 3, ?, 'order', ?, 'order.placed', 7, 'text/plain', ?,"
                        + " 12, 10, ?, ?)"))) {
            insert.setObject(1, schema.dialect().parameter(id));
            insert.setString(2, text.substring(0, 20));
            insert.setObject(3, schema.dialect().parameter(occurredAt));
            insert.setString(4, Headers.toColumn(java.util.Map.of("traceparent", text)));
            insert.setBytes(5, text.getBytes(StandardCharsets.UTF_8));
            insert.executeUpdate();
        }
        try (Claim claim = store.claim(SHARD, LIMITS).orElseThrow()) {
            OutboxEvent event = claim.events().get(0).event();
            OutboxMessage message = event.message();
            assertThat(event.id()).isEqualTo(id);
            assertThat(event.channel()).isEqualTo("orders");
            assertThat(event.shard()).isEqualTo(3);
            assertThat(event.occurredAt()).isEqualTo(occurredAt);
            assertThat(event.sequence()).isEqualTo(OptionalLong.of(12));
            assertThat(event.previousSequence()).isEqualTo(OptionalLong.of(10));
            assertThat(message.aggregateType()).isEqualTo("order");
            assertThat(message.aggregateId()).isEqualTo(text.substring(0, 20));
            assertThat(message.type()).isEqualTo("order.placed");
            assertThat(message.version()).isEqualTo(7);
            assertThat(message.contentType()).isEqualTo("text/plain");
            assertThat(message.headers()).containsEntry("traceparent", text);
            assertThat(message.payload()).contains(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void aMissingTableOrIndexIsNamedWithItsCure() throws SQLException {
        execute("DROP TABLE outbox_audit");
        dropClaimIndex();
        try {
            assertThatThrownBy(() -> schema().dialect())
                    .isInstanceOf(OutboxConfigurationException.class)
                    .hasMessageContaining(names().in("outbox_audit"))
                    .hasMessageContaining(names().in("outbox_event_claim"))
                    .hasMessageContaining("v1.sql");
        } finally {
            execute("CREATE INDEX outbox_event_claim ON outbox_event (channel, shard, position)");
            // roles.sql and the later scripts name these columns.
            execute(
                    "CREATE TABLE outbox_audit (id integer, aggregateid varchar(255), reason text, detail text,"
                            + " copy_sequence bigint, origin_source text, origin_sequence bigint, origin_id varchar(255),"
                            + " done boolean, event_type text, event_sequence bigint, reprocess_id text, reprocess_consumer text)");
            execute("CREATE INDEX outbox_audit_origin_id ON outbox_audit (origin_id)");
            execute("CREATE INDEX outbox_audit_origin ON outbox_audit (aggregateid, origin_sequence)");
        }
    }

    @Test
    void tablesOfTheFirstVersionAreToBeAddedTo() throws SQLException {
        SchemaVersions.undoThird(dataSource(), names());
        for (String definition : secondVersion()) {
            execute("DROP " + definition);
        }
        execute("DELETE FROM outbox_schema WHERE version > 1");
        try {
            assertThatThrownBy(() -> schema().dialect())
                    .isInstanceOf(OutboxConfigurationException.class)
                    .hasMessageContaining(
                            "have schema version 1, and this release needs 11: run 'outboxctl schema migrate'")
                    .hasMessageContaining("v2.sql");
        } finally {
            new Schema(dataSource(), Schema.Mode.CREATE, names()).dialect();
        }
        schema().dialect();
    }

    List<String> secondVersion() {
        return List.of("TABLE outbox_inbox_sequence");
    }

    @Test
    void tablesOfALaterReleaseAreAccepted() throws SQLException {
        execute("INSERT INTO outbox_schema (version) VALUES (99)");
        try {
            schema().dialect();
        } finally {
            execute("DELETE FROM outbox_schema WHERE version = 99");
        }
    }

    void dropClaimIndex() throws SQLException {
        execute("DROP INDEX outbox_event_claim");
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(schema.dialect().definition(names(), sql));
        }
    }

    private int count(String table) throws SQLException {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement();
                var row = statement.executeQuery(schema.text("SELECT COUNT(*) FROM " + table))) {
            row.next();
            return row.getInt(1);
        }
    }

    void insert(String channel, int shard, String aggregateId, Integer sequence, String payload) throws SQLException {
        try (Connection connection = dataSource().getConnection();
                PreparedStatement insert = connection.prepareStatement(schema.text("INSERT INTO outbox_event"
                        + " (channel, shard, id, aggregatetype, aggregateid, type,"
                        + " schema_version, content_type, occurred_at, sequence, payload)"
                        + " VALUES (?, ?, ?, 'order', ?, 'order.placed', 1, 'text/plain', CURRENT_TIMESTAMP, ?,"
                        + " ?)"))) {
            insert.setString(1, channel);
            insert.setInt(2, shard);
            insert.setObject(3, schema.dialect().parameter(UUID.randomUUID()));
            insert.setString(4, aggregateId);
            insert.setObject(5, sequence, java.sql.Types.BIGINT);
            insert.setBytes(6, payload == null ? null : payload.getBytes(StandardCharsets.UTF_8));
            insert.executeUpdate();
        }
    }

    /** What one claim has half changed must not be committed with what another has settled. */
    @Test
    void anErrorOfTheDriverUndoesAllClaimsOfTheTransaction() {
        ShardId next = new ShardId("orders", 4);
        put(SHARD, "a", 1, "a1");
        put(next, "b", 1, "b1");
        CountedPool pool = new CountedPool(ofRelay());
        OutboxStore failing = new JdbcOutboxStore(pool.dataSource(), schema, 8, true);
        OutboxStore.Claim first = failing.claim(SHARD, LIMITS).orElseThrow();
        try (OutboxStore.Claim second = first.claimAlso(next, LIMITS).orElseThrow()) {
            OutboxStore.Claimed event = first.events().get(0);
            OutboxStore.Failed givenUp = new OutboxStore.Failed(event, true, "Kind", "refused", Optional.empty(), true);
            pool.failAt("DELETE FROM");
            assertThatThrownBy(() -> first.settle(new OutboxStore.Outcome(List.of(), List.of(givenUp))))
                    .isInstanceOf(NoClassDefFoundError.class);
            assertThatThrownBy(() -> second.settle(OutboxStore.Outcome.published(second.events())))
                    .isInstanceOf(OutboxStoreException.class);
        }
        assertThat(pool.inUse()).isZero();
        assertThat(quarantined()).isEmpty();
        assertThat(store.pending(Set.of("orders"))).containsExactlyInAnyOrder(SHARD, next);
    }
}
