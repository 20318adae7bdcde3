package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.backlog.JdbcBacklog;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.Backlog.Standing;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a relay costs the database as channels and waiting events grow, in rows and statements, and how it treats due events. */
abstract class GrowthContract {

    private static final int SHARDS = 8;
    private static final int MANY = 10_000;
    private static final String CHANNEL = "c0";
    private static final Set<String> TWO = channels(2);
    private static final Limits LIMITS = new Limits(1_000, 1 << 20, Duration.ofMinutes(1));
    private static final Duration HOUR = Duration.ofHours(1);

    private final SentStatements sent = new SentStatements();
    private Schema schema;
    private DataSource relay;
    private OutboxStore store;
    private Backlog backlog;

    abstract DatabaseServer server();

    /** A running total of the rows and index entries that the server has examined, and of its index probes. */
    abstract long rowsRead();

    abstract String randomId(Dialect dialect);

    abstract void analyze(String table);

    @BeforeEach
    void install() {
        server().reset();
        server().install();
        relay = sent.through(server().as("outbox_relay"));
        schema = new Schema(server().owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        store = open();
        backlog = new JdbcBacklog(relay, schema, SHARDS);
    }

    /** The planner's work grows faster than the number of subqueries, and reads no rows. */
    @Test
    void tenTimesTheChannelsCostAtMostTwelveTimesTheRowsAndNoMoreSubqueries() throws SQLException {
        register(500);
        analyze("outbox_channel");
        analyze("outbox_shard");
        backlog.read(TWO);

        long few = rowsReadBy(() -> pollAndReadGauges(channels(50)));
        List<Integer> subqueries = subqueries();
        long many = rowsReadBy(() -> pollAndReadGauges(channels(500)));

        assertThat(many).isLessThanOrEqualTo(12 * few);
        assertThat(subqueries()).hasSize(2).isEqualTo(subqueries);
    }

    @Test
    void theGaugesOfBusyChannelsAreReadByStatementsOfBoundedSize() throws SQLException {
        register(100);
        update("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " content_type, occurred_at) SELECT channel, shard, " + randomId(schema.dialect())
                + ", 'order', 'a', 'placed', 1, 'text/plain', CURRENT_TIMESTAMP FROM outbox_shard");
        backlog.read(channels(10));
        int most = subqueries().stream().reduce(0, Math::max);

        assertThat(backlog.read(channels(100)).values())
                .extracting(Standing::pending)
                .containsOnly((long) SHARDS);
        assertThat(subqueries()).isNotEmpty().allMatch(count -> count <= most);
    }

    private void pollAndReadGauges(Set<String> channels) {
        sent.take();
        assertThat(store.pending(channels)).isEmpty();
        assertThat(backlog.read(channels)).hasSameSizeAs(channels);
    }

    private List<Integer> subqueries() {
        return sent.take().stream().map(text -> text.split("SELECT", -1).length).toList();
    }

    /** Another application's channel has overdue events, so the statistics promise some everywhere. */
    @Test
    void aPollAndAClaimReadNoEventsThatAreDueLaterOrBlocked() throws SQLException {
        waiting(MANY, 0, Waiting.DELAYED, HOUR.negated());
        update("UPDATE outbox_waiting SET channel = 'other'");
        waiting(MANY, ScheduledEvents.SHARD, Waiting.SCHEDULED, HOUR);
        waiting(MANY, 0, Waiting.DELAYED, HOUR);
        waiting(MANY, 1, Waiting.BLOCKED, HOUR);
        update("UPDATE outbox_waiting SET available_at = NULL WHERE shard = 1");
        analyze("outbox_waiting");

        assertThat(rowsReadBy(() -> {
                    assertThat(store.pending(TWO)).isEmpty();
                    store.claim(new ShardId(CHANNEL, 0), LIMITS).orElseThrow().close();
                    store.claim(new ShardId(CHANNEL, 1), LIMITS).orElseThrow().close();
                }))
                .isLessThan(MANY / 10);

        waiting(1, 1, Waiting.RETRY, HOUR.negated());
        assertThat(store.pending(TWO)).containsExactly(new ShardId(CHANNEL, 1));
    }

    /** The statistics know one shard only, so they promise a row in every shard. */
    @Test
    void aPollDoesNotScanTheBacklogOfOneShardForTheOthers() throws SQLException {
        update("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " content_type, occurred_at) SELECT '" + CHANNEL + "', 3, " + randomId(schema.dialect())
                + ", 'order', 'a', 'placed', 1, 'text/plain', CURRENT_TIMESTAMP FROM " + numbers(MANY));
        analyze("outbox_event");

        assertThat(rowsReadBy(() -> assertThat(store.pending(TWO)).containsExactly(new ShardId(CHANNEL, 3))))
                .isLessThan(MANY / 10);
    }

    @Test
    void onePollReleasesOneBatchOfABurstAndItsClaimsTheRestInLinearWork() throws SQLException {
        int burst = 2 * MANY;
        waiting(burst, ScheduledEvents.SHARD, Waiting.SCHEDULED, HOUR.negated());
        analyze("outbox_waiting");
        Queue<ShardId> ready = new ArrayDeque<>();

        assertThat(rowsReadBy(() -> ready.addAll(store.pending(TWO)))).isLessThan(8L * ScheduledEvents.BATCH);
        assertThat(count("outbox_waiting WHERE shard >= 0")).isEqualTo(ScheduledEvents.BATCH);

        assertThat(rowsReadBy(() -> drain(ready))).isLessThan(25L * burst);
        assertThat(count("outbox_published")).isEqualTo(burst);
    }

    @Test
    void manyChannelsThatComeDueTogetherAreAllPublishedAfterOneShortPoll() throws SQLException {
        register(50);
        update("INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " content_type, occurred_at, reason, available_at) SELECT channel, -1, " + randomId(schema.dialect())
                + ", 'order', 'a', 'overdue', 1, 'text/plain', CURRENT_TIMESTAMP, 'scheduled', CURRENT_TIMESTAMP"
                + " FROM outbox_channel WHERE channel < 'c2'");
        long due = count("outbox_waiting");

        Set<ShardId> pending = store.pending(channels(50));
        assertThat(count("outbox_waiting WHERE shard >= 0")).isLessThan(due);

        drain(new ArrayDeque<>(pending));
        assertThat(count("outbox_published")).isEqualTo(due);
    }

    @Test
    void anEventIsLateFromItsDueTime() throws SQLException {
        waiting(100, ScheduledEvents.SHARD, Waiting.SCHEDULED, Duration.ofSeconds(-30));
        waiting(70, 2, Waiting.DELAYED, Duration.ofSeconds(-20));
        waiting(5, ScheduledEvents.SHARD, Waiting.SCHEDULED, HOUR);
        update("UPDATE outbox_waiting SET occurred_at = ?", Instant.parse("2020-01-01T00:00:00Z"));

        Standing standing = backlog.read(TWO).get(CHANNEL);
        assertThat(List.of(standing.pending(), standing.waiting())).containsExactly(170L, 5L);
        assertThat(standing.oldestAge().orElseThrow()).isBetween(Duration.ofSeconds(30), HOUR);
        ChannelStatus status = status();
        assertThat(status.lag()).isBetween(Duration.ofSeconds(30), HOUR);
        assertThat(status.oldest()).isPresent();
    }

    @Test
    void anEventThatIsFiredAfterItsDueTimeIsLateFromItsFiring() throws SQLException {
        waiting(1, ScheduledEvents.SHARD, Waiting.SCHEDULED, Duration.ofDays(-400));

        assertThat(List.of(backlog.read(TWO).get(CHANNEL).oldestAge().orElseThrow(), status().lag()))
                .allMatch(age -> age.compareTo(HOUR) < 0);
    }

    private ChannelStatus status() {
        return new OperationsDatabase(server().as("outbox_operator"), schema)
                .inspectAs("test")
                .overview()
                .channels()
                .get(0);
    }

    @Test
    void aClaimHasAnAggregatesOverdueEventsByDueTimeAndNamesThat() throws SQLException {
        List<Claimed> events = claimTwoOverdue();

        assertThat(events)
                .extracting(each -> each.event().message().availableAt().orElseThrow())
                .hasSize(2)
                .isSorted();
        assertThat(events.get(0).event().position())
                .isGreaterThan(events.get(1).event().position());
    }

    @Test
    void anotherNodeLeavesTheLaterEventAloneWhileTheEarlierOneIsInASlowCall() throws SQLException {
        List<Claimed> events = claimTwoOverdue();
        ShardId shard = new ShardId(CHANNEL, events.get(0).event().shard());
        reserve(shard, events.get(0));
        OutboxStore another = open();

        drain(another, new ArrayDeque<>(another.pending(TWO)));
        assertThat(count("outbox_published")).isZero();

        assertThat(store.settle(shard, Outcome.published(events.subList(0, 1)))).isOne();
        drain(another, new ArrayDeque<>(another.pending(TWO)));
        assertThat(count("outbox_published")).isEqualTo(2);
    }

    @Test
    void eventsThatWaitForASlowCallDoNotHideTheShardsOtherDueEvents() throws SQLException {
        Claimed slow = claimTwoOverdue().get(0);
        ShardId shard = new ShardId(CHANNEL, slow.event().shard());
        reserve(shard, slow);
        waiting(LIMITS.rows(), shard.shard(), Waiting.DELAYED, Duration.ofMinutes(-5));
        update("UPDATE outbox_waiting SET aggregateid = 'a0'");
        waiting(2, shard.shard(), Waiting.DELAYED, Duration.ofMinutes(-1));
        waiting(1, shard.shard(), Waiting.RETRY, Duration.ofMinutes(-1));

        drain(new ArrayDeque<>(store.pending(TWO)));

        assertThat(count("outbox_published WHERE aggregateid = 'a1'")).isOne();
        assertThat(count("outbox_waiting WHERE reason = 'retry'")).isZero();
        assertThat(count("outbox_published")).isEqualTo(2);
    }

    private void reserve(ShardId shard, Claimed event) {
        store.reserve(
                shard, List.of(new Failed(event, false, Failed.RUNNING, "", Optional.of(Duration.ofMinutes(2)), true)));
    }

    /** A busy channel always has a claim, so that must not lock the row which a release needs. */
    @Test
    void aPollReleasesBesideAClaim() throws SQLException {
        waiting(1, ScheduledEvents.SHARD, Waiting.SCHEDULED, HOUR.negated());
        Claim claim = store.claim(new ShardId(CHANNEL, 0), LIMITS).orElseThrow();
        try (claim) {
            store.pending(TWO);
        }

        assertThat(count("outbox_waiting WHERE shard >= 0")).isOne();
    }

    private List<Claimed> claimTwoOverdue() throws SQLException {
        waiting(1, ScheduledEvents.SHARD, Waiting.SCHEDULED, Duration.ofMinutes(-10));
        waiting(1, ScheduledEvents.SHARD, Waiting.SCHEDULED, Duration.ofMinutes(-20));
        try (Claim claim =
                store.claim(store.pending(TWO).iterator().next(), LIMITS).orElseThrow()) {
            return claim.events();
        }
    }

    /** If the second release committed first, its events would overtake those of the first. */
    @Test
    void aPollDoesNotReleaseBesideAnotherNode() throws SQLException {
        waiting(ScheduledEvents.BATCH + 1, ScheduledEvents.SHARD, Waiting.SCHEDULED, HOUR.negated());
        try (Connection other = relay.getConnection()) {
            other.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            other.setAutoCommit(false);
            ScheduledEvents.releaseBatch(schema.context().on(other), schema.dialect(), CHANNEL);

            assertThat(store.pending(TWO)).isEmpty();
        }
    }

    /** In a minute that makes 60 polls, at most 6 readings of the gauges, and one retention run: under 1.4 a second. */
    @Test
    void anIdleNodeSendsFewStatementsPerTick() throws SQLException {
        register(50);
        Set<String> channels = channels(50);
        waiting(1, ScheduledEvents.SHARD, Waiting.SCHEDULED, HOUR);
        Retention retention = retention(channels);
        retention.run();
        backlog.read(channels);
        sent.take();

        store.pending(channels);
        assertThat(sent.take()).as("a poll").hasSize(1);
        backlog.read(channels);
        assertThat(sent.take()).as("the gauges").hasSize(2);
        retention.run();
        assertThat(sent.take()).as("retention").hasSizeLessThanOrEqualTo(8);
    }

    @Test
    void retentionRulesAreRenewedLongBeforeTheyLookAbandonedAndNotOneByOne() throws SQLException {
        Retention retention = retention(channels(50));
        retention.run();
        update("UPDATE outbox_inbox_sequence SET sequence_before = sequence_before - 11 * 60000");
        update("UPDATE outbox_inbox_sequence SET last_sequence = 1 WHERE aggregateid = 'c7'");
        long renewed = Instant.now().minus(Duration.ofMinutes(10)).toEpochMilli();
        sent.take();

        retention.run();

        assertThat(count("outbox_inbox_sequence WHERE last_sequence = 1 OR sequence_before < " + renewed))
                .isZero();
        assertThat(sent.take()).hasSizeLessThan(30);
    }

    /** Rules lapse by the day, so the periods put that far from now. */
    private Retention retention(Set<String> channels) {
        Duration period = Duration.ofDays(7).plusHours(12 - Instant.now().getEpochSecond() / 3_600 % 24);
        Application application =
                new Application("shop", channels, new RetentionPeriods(period, period, period), List.of(), "", true);
        DataSource own = sent.through(server().as("outbox_application"));
        return new Retention(relay, schema, new Registration(application, Optional.of(own), schema), System::nanoTime);
    }

    private OutboxStore open() {
        OutboxStore opened = new JdbcOutboxStore(relay, schema, SHARDS, true);
        opened.open(TWO);
        return opened;
    }

    private void drain(Queue<ShardId> ready) {
        drain(store, ready);
    }

    /** As a worker does it. */
    private static void drain(OutboxStore shared, Queue<ShardId> ready) {
        OutboxStore worker = shared.forOneThread();
        for (ShardId shard = ready.poll(); shard != null; shard = ready.poll()) {
            try (Claim claim = worker.claim(shard, LIMITS).orElseThrow()) {
                claim.settle(Outcome.published(claim.events()));
                if (claim.more()) {
                    ready.add(shard);
                }
            }
        }
        worker.rest();
    }

    private long rowsReadBy(Runnable work) {
        long before = rowsRead();
        work.run();
        return rowsRead() - before;
    }

    private static Set<String> channels(int count) {
        return IntStream.range(0, count).mapToObj(i -> "c" + i).collect(Collectors.toSet());
    }

    private void register(int channels) throws SQLException {
        String from = " FROM " + numbers(channels) + " AND n > 1";
        update("INSERT INTO outbox_channel (channel, shards) SELECT CONCAT('c', n), " + SHARDS + from);
        update(
                "INSERT INTO outbox_shard (channel, shard) SELECT c.channel, s.shard FROM outbox_channel c, outbox_shard s"
                        + " WHERE s.channel = 'c0' AND c.channel NOT IN ('c0', 'c1')");
    }

    /** Events of as many aggregates. */
    private void waiting(int events, int shard, String reason, Duration dueIn) throws SQLException {
        update(
                "INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                        + " content_type, occurred_at, reason, available_at) SELECT '" + CHANNEL + "', " + shard + ", "
                        + randomId(schema.dialect())
                        + ", 'order', CONCAT('a', n), 'overdue', 1, 'text/plain', CURRENT_TIMESTAMP, '"
                        + reason + "', " + schema.dialect().later() + " FROM " + numbers(events),
                dueIn.toMillis());
    }

    /** A table with the column n, from 0 on, and a WHERE clause. */
    private static String numbers(int count) {
        String digits = IntStream.range(0, 10)
                .mapToObj(digit -> "SELECT " + digit + " AS d")
                .collect(Collectors.joining(" UNION ALL ", "(", ")"));
        List<String> terms = new ArrayList<>();
        List<String> tables = new ArrayList<>();
        for (int place = 1; place == 1 || place < count; place *= 10) {
            terms.add(place + " * t" + place + ".d");
            tables.add(digits + " t" + place);
        }
        return "(SELECT " + String.join(" + ", terms) + " AS n FROM " + String.join(", ", tables) + ") t WHERE n < "
                + count;
    }

    private void update(String statement, Object... parameters) throws SQLException {
        try (Connection connection = server().superuser().getConnection()) {
            schema.context().on(connection).update(statement, parameters);
        }
    }

    private long count(String rows) throws SQLException {
        try (Connection connection = server().superuser().getConnection()) {
            return Sql.verbatim(connection)
                    .first(row -> row.getLong(1), "SELECT COUNT(*) FROM " + rows)
                    .orElseThrow();
        }
    }
}
