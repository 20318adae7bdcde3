package org.eeoutbox.jpa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.capture.JdbcParking;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Local events whose calls meet operators and other nodes, with the production roles, on every database. */
abstract class LocalRowContract extends ParkedQueueContract {

    private static final AggregateKey A = new AggregateKey("orders", "order", "a");
    private static final ShardId SHARD = new ShardId("orders", OutboxTables.SHARD);

    private Optional<ShardId> parkCopyOf(OutboxEvent row, DataSource source) {
        return new JdbcParking(source, schema, 8)
                .park(UUID.randomUUID(), message(BILLING, "a", "1").build(), false, row);
    }

    @ParameterizedTest
    @EnumSource
    void aCopyIsMadeFromAReservedRow(Start start) throws SQLException {
        OutboxEvent row = reserved(start).event();

        assertThat(parking.isUnchanged(row)).isTrue();
        assertThat(parkCopyOf(row, ofRelay)).isPresent();
        assertThat(deliver(BILLING)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"erase", "discard", "skip", "repair"})
    void noCopyIsMadeOnceAnOperatorHasTakenTheRow(String action) throws SQLException {
        OutboxEvent row = reserved(Start.PENDING).event();
        switch (action) {
            case "erase" -> eraser.erase(A, true, WHY);
            case "discard" -> operations.discard(row.id(), WHY);
            case "skip" -> operations.skip(A, row.id(), WHY);
            default -> operations.repair(row.id(), Repair.payload("mended".getBytes(UTF_8)), WHY);
        }

        assertThat(parking.isUnchanged(row)).isFalse();
        assertThat(parkCopyOf(row, ofRelay)).isEmpty();
        assertThat(tables.everything()).noneMatch(each -> each.startsWith("outbox_event " + BILLING));
        assertThat(tables.rows("SELECT channel FROM outbox_aggregate")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox_event", "outbox_waiting"})
    @Tag("guard")
    void theRowIsLockedWhileItIsCopied(String table) throws SQLException {
        OutboxEvent row;
        if (table.equals("outbox_waiting")) {
            row = reserved(Start.PENDING).event();
        } else {
            tables.pending(Event.of("a", 1));
            row = claimable().get(0).event();
        }
        String unlocked = "SELECT id FROM " + table + " WHERE channel = 'orders' FOR UPDATE SKIP LOCKED";
        List<String> meanwhile = new ArrayList<>(List.of("not asked"));

        parkCopyOf(row, BeforeStatement.once(ofRelay, "outbox_aggregate", () -> {
            meanwhile.clear();
            meanwhile.addAll(tables.rows(unlocked));
        }));

        assertThat(meanwhile).isEmpty();
        assertThat(tables.rows(unlocked)).containsExactly(row.id().toString());
    }

    /** The claim has inserted the row into outbox_waiting, and parking locks it in outbox_event before the claim deletes it there. */
    @Test
    @Tag("guard")
    void theRowIsLockedWithoutADeadlockWhileItsClaimMovesIt() throws Exception {
        tables.pending(Event.of("a", 1));
        OutboxEvent row = claimable().get(0).event();
        CountDownLatch locked = new CountDownLatch(1);
        FutureTask<Optional<ShardId>> parked = new FutureTask<>(
                () -> parkCopyOf(row, BeforeStatement.once(ofRelay, "outbox_waiting", locked::countDown)));
        DataSource interleaved = BeforeStatement.once(ofRelay, "DELETE", () -> {
            new Thread(parked).start();
            assertThat(locked.await(1, TimeUnit.MINUTES)).isTrue();
        });

        try (Claim claim = new JdbcOutboxStore(interleaved, schema, 8, true)
                .claim(SHARD, LIMITS)
                .orElseThrow()) {
            claim.settle(new Outcome(List.of(), List.of(running(claim.events().get(0), Duration.ofHours(1)))));
        }

        assertThat(parked.get(1, TimeUnit.MINUTES)).isPresent();
        assertThat(tables.rows("SELECT id FROM outbox_waiting"))
                .containsExactly(row.id().toString());
        assertThat(deliver(BILLING)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replaysWaitForTheirAggregatesRunningOne(boolean nodeDies) throws SQLException {
        for (Event event : List.of(Event.of("a", 1), Event.of("a", 2), Event.of("b", 1))) {
            tables.published(event, "2020-01-01T00:00:00Z");
        }
        operations.replay(
                EventCriteria.in(EventState.PUBLISHED).between(Instant.EPOCH, Instant.now()), WHY, step -> {});
        Claim claim = relay().claim(SHARD, LIMITS).orElseThrow();
        Claimed call = claim.events().get(0);
        claim.settle(new Outcome(List.of(), List.of(running(call, Duration.ofHours(1)))));
        assertThat(claimableNames()).containsExactly("b1");

        renew(call, Duration.ofHours(2));
        if (nodeDies) {
            tables.execute("UPDATE outbox_waiting SET available_at = available_at - INTERVAL '3' HOUR");
        } else {
            relay().settle(SHARD, Outcome.published(List.of(call)));
        }

        assertThat(claimableNames()).isEqualTo(nodeDies ? List.of("b1", "a1", "a2") : List.of("b1", "a2"));
    }

    /** The statements make the database read-only for the application, as a failover to a standby does, and undo that. */
    void assertAvailableUnless(DataSource superuser, String readOnly, String writable) {
        Schema ofApplication = new Schema(as("outbox_application"), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        assertThat(ofApplication.isAvailable()).isTrue();
        DatabaseServer.execute(superuser, readOnly);
        try {
            assertThat(ofApplication.isAvailable()).isFalse();
        } finally {
            DatabaseServer.execute(superuser, writable);
        }
        assertThat(ofApplication.isAvailable()).isTrue();
    }

    private List<String> claimableNames() {
        return claimable().stream()
                .map(Claimed::event)
                .map(event -> event.message().aggregateId() + event.sequence().orElseThrow())
                .toList();
    }

    /** As after a long outage of something that a consumer calls. */
    @Test
    void aClaimReadsNoMoreWhenTenTimesAsManyAggregatesAreBlocked() throws SQLException {
        tables.block(tables.quarantined(Event.of("held", 1), "kind", "error"), 0, true);
        tables.block(Event.of("skipped", 5), 3, false);
        tables.pending(Event.of("skipped", 6));
        tables.pending(Event.of("free", 2));
        List<Integer> rowsRead = new ArrayList<>();
        for (int aggregates : List.of(300, 3_000)) {
            tables.skipMarkers(aggregates);
            tables.pending(Event.of("held", aggregates));
            AtomicInteger rows = new AtomicInteger();

            Claim claim = new JdbcOutboxStore(BeforeStatement.countingRows(ofRelay, rows), schema, 8, true)
                    .claim(SHARD, LIMITS)
                    .orElseThrow();
            claim.settle(Outcome.NONE);

            assertThat(claim.events())
                    .map(each -> each.event().message().aggregateId() + " after "
                            + each.event().previousSequence().orElseThrow())
                    .containsExactly("skipped after 3", "free after 1");
            rowsRead.add(rows.get());
        }
        assertThat(rowsRead.get(1)).isEqualTo(rowsRead.get(0)).isLessThan(300);
    }
}
