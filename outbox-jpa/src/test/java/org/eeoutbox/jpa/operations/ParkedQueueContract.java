package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking.State;
import org.eeoutbox.jpa.capture.JdbcParking;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.ShardHash;
import org.eeoutbox.jpa.store.copies.ParkedQueue;
import org.eeoutbox.jpa.store.copies.ParkedQueues;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of an aggregate's parked copies and the records of their skips, with the production roles, on every database. */
abstract class ParkedQueueContract extends ReportTableContract {

    private static final String SHOP = "/shop_%!\"";

    private static final int BACKLOG = 3_000;

    private static OutboxMessage numbered(String source, long sequence) {
        return message(BILLING, ID, source + sequence)
                .header("ce.source", source)
                .header("ce.sequence", Long.toString(sequence))
                .header("ce.previoussequence", Long.toString(sequence - 1))
                .build();
    }

    /** As for a consumer that rejects gaps. */
    private UUID parkSorted(String source, long sequence) {
        UUID id = UUID.randomUUID();
        assertThat(parking.park(id, numbered(source, sequence), true, null)).isPresent();
        return id;
    }

    private List<String> queue() {
        return parking.first(HELD, 100).stream()
                .map(copy -> copy.headers().get("ce.sequence"))
                .toList();
    }

    private boolean followsSkip(UUID id) {
        return parking.followsSkip(claimed(id), "billing");
    }

    private OutboxEvent claimed(UUID id) {
        settle(BILLING, events -> Outcome.NONE);
        return settle(BILLING, events -> Outcome.NONE).stream()
                .filter(event -> event.id().equals(id))
                .findAny()
                .orElseThrow();
    }

    @Test
    void onlyAShortQueueThatTheRelayCanDeliverIsDraining() {
        parkSorted(SHOP, 1);
        assertThat(parking.state(HELD)).isEqualTo(State.DRAINING);

        operations.pause(BILLING, WHY);
        assertThat(parking.state(HELD)).isEqualTo(State.HELD);
        operations.resume(BILLING, WHY);
        for (int sequence = 2; sequence <= 16; sequence++) {
            parkSorted(SHOP, sequence);
        }
        assertThat(parking.state(HELD)).isEqualTo(State.DRAINING);
        parkSorted(SHOP, 17);
        assertThat(parking.state(HELD)).isEqualTo(State.HELD);

        deliver(BILLING);
        parkSorted(SHOP, 18);
        fail(BILLING, Optional.empty());
        assertThat(parking.state(HELD)).isEqualTo(State.HELD);
    }

    @Test
    void anEventOfAHeldOrNeverParkedAggregateDoesNotReadTheShardsBacklog() throws Exception {
        parkSorted(SHOP, 3);
        fail(BILLING, Optional.empty());
        parkSorted(SHOP, 5);
        deliver(BILLING);
        int shard = addBacklog();

        assertThat(rowsRead(sql -> {
                    ParkedQueue held = new ParkedQueue(sql, HELD, shard);
                    assertThat(held.state()).isEqualTo(State.HELD);
                    assertThat(held.hasLater(new EventOrder(numbered(SHOP, 4).headers())))
                            .isTrue();
                    assertThat(held.hasLater(new EventOrder(numbered(SHOP, 6).headers())))
                            .isFalse();
                    assertThat(held.first(1))
                            .map(copy -> copy.headers().get("ce.sequence"))
                            .containsExactly("3");
                    return assertThat(new ParkedQueue(sql, new AggregateKey(BILLING, "order", "new"), shard).state())
                            .isEqualTo(State.EMPTY);
                }))
                .isLessThan(BACKLOG / 10);
    }

    @Test
    void withThePartialIndexNoEventReadsTheShardsBacklog() throws Exception {
        assumeTrue(schema.dialect().name().equals("postgresql"));
        parkSorted(SHOP, 3);
        int shard = addBacklog();

        assertThat(rowsRead(sql -> {
                    ParkedQueue draining = new ParkedQueue(sql, HELD, shard);
                    assertThat(draining.state()).isEqualTo(State.DRAINING);
                    assertThat(draining.hasLater(
                                    new EventOrder(numbered(SHOP, 2).headers())))
                            .isTrue();
                    return assertThat(draining.first(1_000)).hasSize(1);
                }))
                .isLessThan(10);
    }

    @Test
    void aBatchOfNeverParkedAggregatesDoesNotReadThePendingCopies() throws Exception {
        int shard = addBacklog();

        assertThat(rowsRead(sql -> {
                    assertThat(new ParkedQueues(sql, BILLING, "order", id -> shard).mayExist(Set.of("new")))
                            .isEmpty();
                    return assertThat(ParkedQueues.mayExistOn(sql, BILLING)).isFalse();
                }))
                .isLessThan(BACKLOG / 10);
    }

    @Test
    void aBatchLearnsOfWaitingCopiesWithoutReadingThem() throws Exception {
        tables.blocked("other", BACKLOG);
        if (schema.dialect().name().equals("postgresql")) {
            tables.execute("ANALYZE outbox_waiting");
        }
        tables.execute("UPDATE outbox_waiting SET channel = '" + BILLING + "'");

        assertThat(rowsRead(
                        "outbox_waiting",
                        sql -> assertThat(ParkedQueues.mayExistOn(sql, BILLING)).isTrue()))
                .isLessThan(BACKLOG / 10);
    }

    /** Adds pending copies of other aggregates to the shard of the one that is parked, after statistics without them. */
    private int addBacklog() throws SQLException {
        int shard = ShardHash.of(HELD.type(), HELD.id(), 8);
        List<Event> events = IntStream.range(0, BACKLOG)
                .mapToObj(i -> Event.of("other" + i, 1))
                .toList();
        try (Connection writer = owner().getConnection()) {
            tables.pending(writer, events);
        }
        if (schema.dialect().name().equals("postgresql")) {
            tables.execute("ANALYZE outbox_event");
        }
        tables.execute("UPDATE outbox_event SET channel = '" + BILLING + "', shard = " + shard
                + ", position = position + 1000000 WHERE channel = 'orders'");
        return shard;
    }

    private long rowsRead(Sql.Work<?> work) throws SQLException {
        return rowsRead("outbox_event", work);
    }

    /** By the database's own counters. On InnoDB those include all tables. */
    private long rowsRead(String table, Sql.Work<?> work) throws SQLException {
        assumeFalse(schema.dialect().name().equals("h2"));
        String counters = schema.dialect().name().equals("postgresql")
                ? "SELECT relname, seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables"
                        + " WHERE relid = to_regclass('" + table + "')"
                : "SHOW SESSION STATUS LIKE 'Handler_read%'";
        return new SqlRunner(as("outbox_relay"), schema::context, Duration.ofMinutes(1)).commit(sql -> {
            // A pooled session still has the counts of its earlier transactions.
            long before = sum(sql, counters);
            work.in(sql);
            return sum(sql, counters) - before;
        });
    }

    private static long sum(Sql sql, String counters) throws SQLException {
        List<Long> values = sql.list(row -> row.getLong(2), counters);
        return values.stream().reduce(Long::sum).orElseThrow();
    }

    @Test
    void aQueueIsFoundAfterItsCounterHasExpired() throws SQLException {
        parkSorted(SHOP, 1);
        tables.update(
                "UPDATE outbox_schema SET applied_at = ? WHERE version = -2", Instant.parse("2020-01-01T00:00:00Z"));
        try {
            tables.execute("DELETE FROM outbox_aggregate");
            assertThat(parking.state(HELD)).isEqualTo(State.DRAINING);
            Set<AggregateKey> others = IntStream.range(0, 1_100)
                    .mapToObj(i -> new AggregateKey(BILLING, i == 0 ? "customer" : "order", i == 0 ? ID : "other" + i))
                    .collect(Collectors.toSet());
            Set<AggregateKey> all = new HashSet<>(others);
            all.add(HELD);
            assertThat(parking.withoutQueue(all)).isEqualTo(others);

            fail(BILLING, Optional.empty());
            assertThat(parking.state(HELD)).isEqualTo(State.HELD);
            assertThat(parking.withoutQueue(all)).isEqualTo(others);
        } finally {
            tables.update("UPDATE outbox_schema SET applied_at = ? WHERE version = -2", Instant.EPOCH);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCountersExpiryAddsNoStatementToALookUp(boolean anotherIsHeld) throws SQLException {
        if (anotherIsHeld) {
            parkSorted(SHOP, 1);
            fail(BILLING, Optional.empty());
        }
        List<String> before = statementsOfLookUps();
        tables.update(
                "UPDATE outbox_schema SET applied_at = ? WHERE version = -2", Instant.parse("2020-01-01T00:00:00Z"));
        try {
            assertThat(statementsOfLookUps()).isNotEmpty().hasSameSizeAs(before);
        } finally {
            tables.update("UPDATE outbox_schema SET applied_at = ? WHERE version = -2", Instant.EPOCH);
        }
    }

    private List<String> statementsOfLookUps() {
        List<String> statements = new ArrayList<>();
        JdbcParking watched =
                new JdbcParking(BeforeStatement.watching(as("outbox_relay"), "SELECT", statements::add), schema, 8);
        AggregateKey healthy = new AggregateKey(BILLING, "order", "healthy");
        assertThat(watched.state(healthy)).isEqualTo(State.EMPTY);
        assertThat(watched.withoutQueue(Set.of(healthy))).containsExactly(healthy);
        return statements;
    }

    @Test
    void theFirstCopyIsFoundWhileTheQueueResumes() {
        UUID first = parkSorted(SHOP, 1);
        fail(BILLING, Optional.empty());
        parkSorted(SHOP, 2);
        deliver(BILLING);
        DataSource interrupted =
                BeforeStatement.once(as("outbox_relay"), "outbox_event WHERE", () -> operations.discard(first, WHY));

        assertThat(new JdbcParking(interrupted, schema, 8).first(HELD, 1))
                .map(copy -> copy.headers().get("ce.sequence"))
                .containsExactly("2");
    }

    @Test
    void aSkippedCopyLeavesTheQueueForGood() {
        UUID skipped = parkSorted(SHOP, 1);
        parkSorted(SHOP, 2);
        fail(BILLING, Optional.empty());
        assertThat(queue()).containsExactly("1", "2");

        operations.skip(HELD, skipped, WHY);
        assertThat(queue()).containsExactly("2");
        operations.republish(skipped, WHY);
        assertThat(queue()).containsExactly("2");
    }

    @Test
    void aLateEventIsParkedOutsideASortedQueue() throws SQLException {
        parkSorted(SHOP, 3);
        fail(BILLING, Optional.empty());
        parkSorted(SHOP, 5);
        parkSorted("/shopx%!\"", 9);
        assertThat(parking.hasLater(HELD, new EventOrder(numbered(SHOP, 4).headers())))
                .isTrue();

        UUID late = parkSorted(SHOP, 4);
        parkSorted(SHOP, 6);

        assertThat(queue()).containsExactly("3", "5", "9", "6");
        assertThat(tables.rows("SELECT id FROM outbox_event WHERE sequence IS NULL"))
                .containsExactly(late.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"skip", "discard", "discard all"})
    void anOperatorExcusesTheSuccessorAndNoOtherEvent(String action) {
        UUID poison = parkSorted(SHOP, 2);
        fail(BILLING, Optional.empty());
        UUID ofAnotherSource = parkSorted("/other", 3);
        UUID successor = parkSorted(SHOP, 3);
        UUID afterAGap = parkSorted(SHOP, 5);

        switch (action) {
            case "skip" -> operations.skip(HELD, poison, WHY);
            case "discard" -> operations.discard(poison, WHY);
            default -> operations.discard(EventCriteria.in(EventState.QUARANTINED), WHY, step -> {});
        }

        assertThat(List.of(ofAnotherSource, successor, afterAGap))
                .map(id -> followsSkip(id))
                .containsExactly(false, true, false);
    }

    @Test
    void aDiscardDoesNotHideALaterGap() {
        operations.discard(parkSorted(SHOP, 2), WHY);

        assertThat(followsSkip(parkSorted(SHOP, 4))).isFalse();
    }

    @Test
    void aDiscardExcusesNothingWhileAnEarlierEventIsParked() {
        UUID third = parkSorted(SHOP, 3);
        UUID fourth = parkSorted(SHOP, 4);
        UUID second = parkSorted(SHOP, 2);
        operations.discard(third, WHY);
        assertThat(followsSkip(fourth)).isFalse();

        operations.discard(second, WHY);
        assertThat(followsSkip(fourth)).isTrue();
    }

    @Test
    void aDiscardOutsideTheQueueDoesNotLetAnEventPassTheQueue() {
        parkSorted(SHOP, 2);
        parkSorted(SHOP, 5);
        UUID fourth = parkSorted(SHOP, 4);
        operations.discard(parkSorted(SHOP, 3), WHY);

        assertThat(followsSkip(fourth)).isFalse();
    }

    @Test
    void anEventThatIsLateAlreadyDoesNotDisableADiscard() throws SQLException {
        tables.update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)"
                        + " VALUES ('billing', ?, '', ?, 4, CURRENT_DATE)",
                SHOP,
                ID);
        UUID fifth = parkSorted(SHOP, 5);
        UUID sixth = parkSorted(SHOP, 6);
        parkSorted(SHOP, 2);
        operations.discard(fifth, WHY);

        assertThat(followsSkip(sixth)).isTrue();
    }

    /** As with {@code on-quarantine=skip}. */
    @Test
    void theRelaysOwnSkipExcusesTheNextCopyWhateverElseIsParked() {
        parkSorted(SHOP, 3);
        UUID fourth = parkSorted(SHOP, 4);
        parkSorted(SHOP, 2);

        settle(
                BILLING,
                events -> new Outcome(
                        List.of(), List.of(new Failed(events.get(0), true, "kind", "error", Optional.empty(), false))));

        assertThat(followsSkip(fourth)).isTrue();
    }

    @Test
    void theRecordOfADiscardKeepsNoErasedId() throws SQLException {
        String source = "/customers/" + ID;
        operations.discard(parkSorted(source, 2), WHY);
        assertThat(followsSkip(parkSorted(source, 3))).isTrue();

        assertThat(eraser.erase(HELD, true, WHY).done()).isTrue();

        assertThat(tables.everything()).noneMatch(row -> row.contains(ID));
    }

    /** The first of two discards is from before schema version 5. */
    @Test
    void aDiscardWithoutARecordExcusesTheNextCopy() throws SQLException {
        operations.discard(parkSorted(SHOP, 2), WHY);
        tables.execute("UPDATE outbox_audit SET copy_sequence = NULL, origin_source = NULL, origin_sequence = NULL");
        operations.discard(parkSorted("/other", 1), WHY);

        assertThat(followsSkip(parkSorted(SHOP, 3))).isTrue();
    }
}
