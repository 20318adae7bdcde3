package org.eeoutbox.jpa.capture;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.capture.metadata.DueTimes;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Scheduled events on one database, with each part under its own role and at the database's default isolation level. */
abstract class ScheduleContract {

    private static final String CHANNEL = "deadlines";
    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant FUTURE = Instant.parse("2999-01-01T00:00:00Z");

    private static final String TYPE = "payment.overdue";
    private static final int SHARDS = 8;
    private static final Limits LIMITS = new Limits(500, 1 << 20, Duration.ofMinutes(2));
    private static final Intent WHY = Intent.because("a test");

    private Schema schema;
    private OutboxStore store;

    abstract DataSource owner();

    abstract DataSource as(String role);

    @BeforeEach
    void createTables() throws SQLException {
        schema = new Schema(owner(), Schema.Mode.CREATE, TableNames.DEFAULT);
        schema.dialect();
        for (String table : List.of("event", "waiting", "published", "shard", "channel")) {
            execute("DELETE FROM outbox_" + table);
        }
        store = open(SHARDS);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("smoke")
    void aProviderCancelsOnlyTheAggregatesEventsOfTheType(Provider provider) throws SQLException {
        append(
                scheduled("é' 1", PAST),
                scheduled("é' 1", FUTURE),
                scheduled("é' 1", PAST).type("other"),
                scheduled("é' 2", PAST));
        try (JpaApplication application = new JpaApplication(
                provider.start(as("outbox_application"), Map.of()), schema, EntityCapture.Mode.ENTITY)) {
            application.transaction(em -> assertThat(
                            new ScheduledRows(TransactionSql.early(em), schema).delete(aggregate("é' 1"), TYPE))
                    .isEqualTo(2));
        }

        assertThat(publish(store)).containsExactlyInAnyOrder("other é' 1", TYPE + " é' 2");
        assertThat(column("SELECT type FROM outbox_waiting")).isEmpty();
    }

    @Test
    void anOpenCancellationHoldsBackOnlyItsEventAndARollbackRestoresIt() throws SQLException {
        append(scheduled("1", PAST), scheduled("2", PAST));
        try (Connection business = begin()) {
            assertThat(cancel(business, "1")).isOne();
            assertThat(publish(store)).containsExactly(TYPE + " 2");
            business.rollback();
        }
        assertThat(publish(store)).containsExactly(TYPE + " 1");
    }

    record Reminder(@AvailableAt Duration delay) {}

    /** The database's clock is a day ahead of the node's, and the transaction has run for ten minutes since it fired. */
    @ParameterizedTest
    @EnumSource
    void aDelayCountsFromTheFiringByTheDatabasesClock(Provider provider) throws SQLException {
        OutboxMessage.Builder message = delayed("1");
        new DueTimes(Reminder.class).addTo(message, new Reminder(Duration.ofHours(1)));
        Instant fired = Instant.now().minus(Duration.ofMinutes(10));
        PendingEvent event =
                new PendingEvent(UUID.randomUUID(), message.build(), fired, new ShardId(CHANNEL, 0), Map.of());
        try (JpaApplication application = new JpaApplication(
                provider.start(as("outbox_application"), Map.of()), schema, EntityCapture.Mode.ENTITY)) {
            application.transaction(
                    em -> new EventWriter(aDayAhead(TransactionSql.late(em)), schema).write(List.of(event)));
        }

        try (Connection connection = owner().getConnection()) {
            Sql sql = schema.context().on(connection);
            assertThat(sql.list(row -> sql.instant(row, 1), "SELECT available_at FROM outbox_waiting")
                            .get(0))
                    .isCloseTo(fired.plus(Duration.ofHours(25)), within(1, ChronoUnit.MINUTES));
        }
    }

    private TransactionSql aDayAhead(TransactionSql target) {
        String clock = schema.text("CURRENT_TIMESTAMP");
        return new TransactionSql() {
            @Override
            public List<Object[]> query(String sql, Object... parameters) {
                return target.query(shifted(sql), parameters);
            }

            @Override
            public int update(String sql, Object... parameters) {
                return target.update(shifted(sql), parameters);
            }

            @Override
            public <T> Optional<T> withConnection(Work<T> work) throws SQLException {
                return target.withConnection(work);
            }

            private String shifted(String sql) {
                return sql.replace(clock, "(" + clock + " + INTERVAL '24' HOUR)");
            }
        };
    }

    @Test
    void delaysAndFixedTimesAreWrittenTogether() throws SQLException {
        OutboxMessage[] messages = {
            delayed("past").availableAfter(Duration.ofDays(-400)).build(),
            delayed("now").availableAfter(Duration.ofSeconds(-1)).build().toBuilder()
                    .build(),
            delayed("far").availableAfter(Duration.ofDays(2_000_000)).build(),
            delayed("fixed").availableAfter(Duration.ZERO).availableAt(FUTURE).build()
        };
        try (Connection connection = begin()) {
            DirectCapture.append(connection, schema, SHARDS, messages);
            connection.commit();
        }

        assertThat(publish(store)).containsExactlyInAnyOrder(TYPE + " past", TYPE + " now");
        assertThat(column("SELECT aggregateid FROM outbox_waiting ORDER BY available_at"))
                .containsExactly("fixed", "far");
    }

    @Test
    void itIsTooLateOnceARelayMayHaveSentTheEvent() throws SQLException {
        append(scheduled("1", PAST));
        ShardId shard = store.pending(Set.of(CHANNEL)).iterator().next();
        assertThat(shard.shard()).isEqualTo(PendingEvent.shard("order", "1", SHARDS));

        try (Claim crashed = store.claim(shard, LIMITS).orElseThrow()) {
            assertThat(crashed.events()).hasSize(1);
            assertThat(cancel("1")).isZero();
        }

        assertThat(cancel("1")).isZero();
        assertThat(publish(store)).containsExactly(TYPE + " 1");
    }

    /** A relay keeps the locks of one shard's settlement while it waits for the acks of another. */
    @Test
    void aCancellationDoesNotWaitForARelay() throws SQLException {
        append(scheduled("1", PAST));
        try (Connection business = begin()) {
            takeSnapshot(business);
            ShardId shard = store.pending(Set.of(CHANNEL)).iterator().next();
            Claim settled = store.claim(shard, LIMITS).orElseThrow();
            try (Claim waiting = settled.claimAlso(new ShardId(CHANNEL, (shard.shard() + 1) % SHARDS), LIMITS)
                    .orElseThrow()) {
                settled.settle(new Outcome(settled.events(), List.of()));

                assertThat(cancel(business, "1")).isZero();

                business.commit();
                waiting.settle(new Outcome(List.of(), List.of()));
            }
        }
        assertThat(column("SELECT aggregateid FROM outbox_published")).containsExactly("1");
    }

    @Test
    void anEventThatAnotherTransactionHasRescheduledIsCancelled() throws Exception {
        append(scheduled("1", FUTURE));
        try (Connection first = begin();
                Connection second = begin()) {
            takeSnapshot(second);
            cancel(first, "1");
            append(first, scheduled("1", FUTURE));
            FutureTask<Integer> cancelled = new FutureTask<>(() -> cancel(second, "1"));
            new Thread(cancelled).start();
            first.commit();

            assertThat(cancelled.get(1, MINUTES)).isOne();
            second.commit();
        }
        assertThat(column("SELECT type FROM outbox_waiting")).isEmpty();
    }

    /** With gap locks, each insert would wait for the other transaction. */
    @Test
    void neighboursRescheduleWithoutWaitingForEachOther() throws SQLException {
        append(scheduled("1", FUTURE), scheduled("2", FUTURE));
        try (Connection first = begin();
                Connection second = begin()) {
            assertThat(List.of(cancel(first, "1"), cancel(second, "2"), cancel(first, "3"), cancel(second, "4")))
                    .containsExactly(1, 1, 0, 0);
            append(first, scheduled("1", PAST), scheduled("3", PAST));
            append(second, scheduled("2", PAST), scheduled("4", PAST));
            first.commit();
            second.commit();
        }
        assertThat(publish(store)).hasSize(4).doesNotHaveDuplicates();
        assertThat(column("SELECT type FROM outbox_waiting")).isEmpty();
    }

    @Test
    void aPausedChannelKeepsItsEventsCancellableAndMayChangeItsShardCount() throws SQLException {
        append(scheduled("1", PAST), scheduled("2", PAST));
        operations().pause(CHANNEL, WHY);
        assertThat(publish(store)).isEmpty();
        assertThat(cancel("1")).isOne();

        OutboxStore resharded = open(1);
        operations().resume(CHANNEL, WHY);

        assertThat(publish(resharded)).containsExactly(TYPE + " 2");
        assertThat(column("SELECT shard FROM outbox_published")).containsExactly("0");
    }

    @Test
    void operatorsListByDueTimeDiscardAndErase() throws SQLException {
        append(scheduled("3", FUTURE), scheduled("1", FUTURE.minusSeconds(1)), delayed("0"), scheduled("4", FUTURE));
        EventCriteria criteria = EventCriteria.in(EventState.WAITING).scheduled();
        EventPage first = operations().find(criteria, 3, Optional.empty());
        EventPage second = operations().find(criteria, 3, first.next());
        assertThat(first.events()).extracting(event -> event.aggregate().id()).containsExactly("0", "1", "3");
        assertThat(second.events()).extracting(event -> event.aggregate().id()).containsExactly("4");

        UUID id = second.events().get(0).id();
        assertThat(operations().discard(id, WHY).done()).isTrue();
        assertThat(new OperationsDatabase(owner(), schema)
                        .as("test")
                        .erase(aggregate("3"), true, WHY)
                        .done())
                .isTrue();

        assertThat(column("SELECT aggregateid FROM outbox_waiting")).containsExactlyInAnyOrder("0", "1");
    }

    @Test
    void theApplicationsRoleCannotReadContent() throws SQLException {
        assumeTrue(!as("outbox_application").equals(owner()), "H2 and a scratch schema have no roles");
        append(scheduled("1", FUTURE));
        try (Connection connection = as("outbox_application").getConnection()) {
            for (String column : List.of("payload", "headers", "error", "*")) {
                assertThatThrownBy(() -> Sql.verbatim(connection).exists("SELECT " + column + " FROM outbox_waiting"))
                        .hasMessageContaining("denied");
            }
        }
    }

    private OutboxStore open(int shards) {
        OutboxStore opened = new JdbcOutboxStore(as("outbox_relay"), schema, shards, true);
        opened.open(Set.of(CHANNEL));
        return opened;
    }

    private OutboxOperations operations() {
        return new OperationsDatabase(as("outbox_operator"), schema).as("test");
    }

    private static List<String> publish(OutboxStore store) {
        List<String> sent = new ArrayList<>();
        for (ShardId shard : store.pending(Set.of(CHANNEL))) {
            try (Claim claim = store.claim(shard, LIMITS).orElseThrow()) {
                claim.events().stream()
                        .map(claimed -> claimed.event().message())
                        .forEach(message -> sent.add(message.type() + " " + message.aggregateId()));
                claim.settle(new Outcome(claim.events(), List.of()));
            }
        }
        return sent;
    }

    private static OutboxMessage.Builder delayed(String id) {
        return OutboxMessage.about("order", id)
                .type(TYPE)
                .channel(CHANNEL)
                .json("{}")
                .unordered()
                .availableAt(PAST);
    }

    private static OutboxMessage.Builder scheduled(String id, Instant due) {
        return delayed(id).availableAt(due).cancellable();
    }

    private static AggregateKey aggregate(String id) {
        return new AggregateKey(CHANNEL, "order", id);
    }

    private Connection begin() throws SQLException {
        Connection connection = as("outbox_application").getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private static void takeSnapshot(Connection transaction) throws SQLException {
        Sql.verbatim(transaction).exists("SELECT 1 FROM outbox_channel");
    }

    private void append(OutboxMessage.Builder... messages) throws SQLException {
        try (Connection connection = begin()) {
            append(connection, messages);
            connection.commit();
        }
    }

    private void append(Connection transaction, OutboxMessage.Builder... messages) {
        for (OutboxMessage.Builder message : messages) {
            DirectCapture.append(transaction, schema, SHARDS, message.build());
        }
    }

    private int cancel(String id) throws SQLException {
        try (Connection connection = begin()) {
            int cancelled = cancel(connection, id);
            connection.commit();
            return cancelled;
        }
    }

    private int cancel(Connection transaction, String id) {
        return new ScheduledRows(new TransactionSql.ByConnection(transaction), schema).delete(aggregate(id), TYPE);
    }

    private List<String> column(String query) throws SQLException {
        try (Connection connection = owner().getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }

    private void execute(String statement) throws SQLException {
        try (Connection connection = owner().getConnection()) {
            Sql.verbatim(connection).execute(statement);
        }
    }
}
