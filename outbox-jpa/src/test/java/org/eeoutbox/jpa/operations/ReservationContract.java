package org.eeoutbox.jpa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Events whose call outlasts their claim, on every database. Each step runs on a new store, as on another node. */
abstract class ReservationContract {

    static final Intent WHY = Intent.because("ticket 7");
    static final Limits LIMITS = new Limits(20, 4_000_000, Duration.ofSeconds(60));

    private static final ShardId SHARD = new ShardId("orders", OutboxTables.SHARD);
    private static final AggregateKey A = new AggregateKey("orders", "order", "a");
    private static final Duration TERM = Duration.ofHours(1);
    private static final Repair MENDED = Repair.payload("mended".getBytes(UTF_8));

    OutboxTables tables;
    Schema schema;
    DataSource ofRelay;
    OutboxOperations operations;
    private OperationsDatabase database;

    /** Where an event is when it is claimed. */
    enum Start {
        PENDING,
        UNORDERED,
        RETRY,
        REPLAY,
        LONG_QUEUE
    }

    abstract DataSource owner();

    /** Connects with one role of roles.sql. */
    abstract DataSource as(String role);

    @BeforeEach
    void emptyTables() throws SQLException {
        tables = new OutboxTables(owner());
        schema = new Schema(owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        ofRelay = as("outbox_relay");
        database = new OperationsDatabase(as("outbox_operator"), schema);
        operations = database.as("alice");
    }

    @ParameterizedTest
    @EnumSource
    void aReservedEventIsRenewedAndThenPublishedByALateAck(Start start) throws SQLException {
        Claimed call = reserved(start);
        Instant until = until(call);
        assertThat(until).isAfter(Instant.now().plus(TERM.dividedBy(2)));
        assertThat(claimable()).isEmpty();

        assertThat(renew(call, TERM.multipliedBy(3))).containsExactly(id(call));
        assertThat(renew(call, TERM.multipliedBy(5))).containsExactly(id(call));
        assertThat(until(call)).isAfter(until.plus(TERM.multipliedBy(3)));
        assertThat(info(call).failure().orElseThrow().attempts()).isEqualTo(call.attempts());
        assertThat(info(call).hasFailed()).isFalse();

        assertThat(relay().settle(SHARD, Outcome.published(List.of(call)))).isEqualTo(1);
        assertThat(info(call).state()).isEqualTo(EventState.PUBLISHED);
        assertThat(renew(call, TERM)).isEmpty();
        assertSuccessorIsNext(call, start);
    }

    @Test
    void anEventWhoseReservationHasExpiredIsNoLongerUntried() throws SQLException {
        Claimed call = reserved(Start.PENDING);
        assertThat(call.isRetry()).isFalse();

        expire();

        assertThat(claimable())
                .filteredOn(again -> id(again).equals(id(call)))
                .singleElement()
                .matches(Claimed::isRetry);
    }

    @ParameterizedTest
    @EnumSource
    void aLateFailureCountsOneAttempt(Start start) throws SQLException {
        Claimed call = reserved(start);
        renew(call, TERM);
        Outcome failure =
                new Outcome(List.of(), List.of(new Failed(call, true, "Broken", "error", Optional.of(TERM), true)));

        relay().settle(SHARD, failure);
        relay().settle(SHARD, failure);

        assertThat(renew(call, TERM)).isEmpty();
        assertThat(info(call).failure()).contains(new EventInfo.Failure(call.attempts() + 1, "Broken", "error"));
        assertThat(info(call).waiting().orElseThrow().reason()).isEqualTo(start == Start.REPLAY ? "replay" : "retry");
        assertThat(claimable()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDiscardEndsTheReservation(Start start) throws SQLException {
        Claimed call = reserved(start);
        List<String> history = tables.rows("SELECT id FROM outbox_published");
        assertThat(operations.discard(id(call), WHY).done()).isTrue();

        assertThat(renew(call, TERM)).isEmpty();
        assertThat(relay().settle(SHARD, Outcome.published(List.of(call)))).isZero();
        relay().settle(SHARD, new Outcome(List.of(), List.of(quarantine(call))));

        assertThat(tables.rows("SELECT id FROM outbox_published")).isEqualTo(history);
        assertThat(tables.rows("SELECT id FROM outbox_quarantine")).isEmpty();
        assertSuccessorIsNext(call, start);
    }

    @ParameterizedTest
    @EnumSource
    void aRepairEndsTheReservationAndOutlivesTheOldCall(Start start) throws SQLException {
        Claimed call = reserved(start);
        assertThat(operations.repair(id(call), MENDED, WHY).done()).isTrue();

        assertThat(renew(call, TERM)).isEmpty();
        assertThat(relay().settle(SHARD, Outcome.published(List.of(call)))).isZero();
        relay().settle(SHARD, new Outcome(List.of(), List.of(quarantine(call))));

        expire();
        assertThat(claimable().get(0).event().message().payload()).contains("mended".getBytes(UTF_8));
    }

    @Test
    void aSkipEndsTheReservation() throws SQLException {
        Claimed call = reserved(Start.PENDING);
        assertThat(operations.skip(A, id(call), WHY).done()).isTrue();
        assertThat(info(call).failure().orElseThrow().kind()).isEqualTo("skipped");
        assertSuccessorIsNext(call, Start.PENDING);

        operations.republish(id(call), WHY);
        assertThat(renew(call, TERM)).isEmpty();
    }

    @Test
    void anExpiredReservationIsClaimedAgainWithoutAnAttempt() throws SQLException {
        Claimed call = reserved(Start.PENDING);
        expire();
        Claim claim = relay().claim(SHARD, LIMITS).orElseThrow();
        Claimed again = claim.events().get(0);
        claim.settle(Outcome.published(List.of(again)));

        assertThat(id(again)).isEqualTo(id(call));
        assertThat(again.attempts()).isZero();
        assertThat(renew(call, TERM)).isEmpty();
        assertSuccessorIsNext(call, Start.PENDING);
    }

    @Test
    @Tag("guard")
    void aSendThatItsClaimDidNotReserveIsReservedLater() throws SQLException {
        tables.pending(Event.of("a", 1));
        Claimed call = claimable().get(0);

        assertThat(renew(call, TERM)).containsExactly(id(call));

        tables.pending(Event.of("a", 2));
        assertThat(claimable()).isEmpty();
    }

    @Test
    @Tag("guard")
    void aRenewalDoesNotWaitForAnotherClaim() throws SQLException {
        Claimed call = reserved(Start.PENDING);
        try (Claim other = relay().claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(renew(call, TERM)).containsExactly(id(call));
            other.settle(Outcome.NONE);
        }
    }

    @Test
    void aSlowCallIsHealthyAndCannotBeStartedTwice() throws SQLException {
        reserved(Start.PENDING);
        // A claim moves the successor, which is old, out of the pending events.
        assertThat(claimable()).isEmpty();

        assertThat(status().state()).isEqualTo(ChannelStatus.State.OK);
        assertThat(status().reason()).isEqualTo("Events are in slow calls, or next for one.");
        assertThat(operations.release(A, WHY).explanation()).startsWith("A consumer is processing");
        assertThat(claimable()).isEmpty();
    }

    @Test
    void anEventOfAnUnknownTypeHasNotFailed() throws SQLException {
        tables.pending(Event.of("a", 1));
        Claim claim = relay().claim(SHARD, LIMITS).orElseThrow();
        Claimed event = claim.events().get(0);
        claim.settle(new Outcome(
                List.of(), List.of(new Failed(event, false, Failed.UNKNOWN_TYPE, "why", Optional.of(TERM), true))));

        assertThat(info(event).waiting().orElseThrow().reason()).isEqualTo("unknown-type");
        assertThat(info(event).hasFailed()).isFalse();
        assertThat(status().reason()).startsWith("No running deployment knows the type of 1 event");
        assertThat(operations.repair(id(event), MENDED, WHY).done()).isTrue();
        assertThat(operations.discard(id(event), WHY).done()).isTrue();
    }

    @Test
    void anEventInTheWrongStoreShowsInTheStatus() throws SQLException {
        tables.pending(Event.of("a", 1));
        Claim claim = relay().claim(SHARD, LIMITS).orElseThrow();
        Claimed event = claim.events().get(0);
        claim.settle(new Outcome(
                List.of(), List.of(new Failed(event, false, Failed.WRONG_STORE, "why", Optional.of(TERM), true))));

        assertThat(info(event).waiting().orElseThrow().reason()).isEqualTo("wrong-store");
        assertThat(status().state()).hasToString("DEGRADED");
        assertThat(status().reason()).startsWith("The tenant of 1 event has another store");
        assertThat(operations.discard(id(event), WHY).done()).isTrue();
    }

    /** Ends a claim during the call. An ordered event gets a successor. */
    Claimed reserved(Start start) throws SQLException {
        switch (start) {
            case PENDING -> tables.pending(Event.of("a", 1));
            case UNORDERED -> tables.pending(Event.unordered("a"));
            case RETRY -> tables.block(tables.retry(Event.of("a", 1), "2020-01-01T00:00:00Z", 2), 0, true);
            case REPLAY -> {
                tables.published(Event.of("a", 1), "2020-01-01T00:00:00Z");
                operations.replay(
                        EventCriteria.in(EventState.PUBLISHED).between(Instant.EPOCH, Instant.now()), WHY, step -> {});
            }
            case LONG_QUEUE -> {
                Event poison = tables.quarantined(Event.of("a", 1), "kind", "error");
                tables.block(poison, 0, true);
                tables.blocked("a", 1_010);
                operations.discard(poison.id(), WHY);
            }
        }
        if (start == Start.PENDING || start == Start.RETRY) {
            tables.pending(Event.of("a", 2));
        }
        tables.execute("UPDATE outbox_shard SET blocked = blocked + 1");
        Claim claim = relay().claim(SHARD, LIMITS).orElseThrow();
        // From a long queue, the call is that of an event behind the first.
        int acked = start == Start.LONG_QUEUE ? 2 : 0;
        Claimed call = claim.events().get(acked);
        claim.settle(new Outcome(claim.events().subList(0, acked), List.of(running(call, TERM))));
        return call;
    }

    private void assertSuccessorIsNext(Claimed call, Start start) {
        if (start == Start.UNORDERED || start == Start.REPLAY) {
            assertThat(claimable()).isEmpty();
        } else {
            assertThat(claimable().get(0).event().sequence())
                    .hasValue(call.event().sequence().orElseThrow() + 1);
        }
    }

    private void expire() throws SQLException {
        tables.update("UPDATE outbox_waiting SET available_at = ? WHERE error_kind = 'running'", Instant.EPOCH);
    }

    OutboxStore relay() {
        return new JdbcOutboxStore(ofRelay, schema, 8, true);
    }

    List<Claimed> claimable() {
        Claim claim = relay().claim(SHARD, LIMITS).orElseThrow();
        claim.settle(Outcome.NONE);
        return claim.events();
    }

    Set<UUID> renew(Claimed call, Duration term) {
        return relay().reserve(SHARD, List.of(running(call, term)));
    }

    static Failed running(Claimed call, Duration term) {
        return new Failed(call, false, Failed.RUNNING, "Billing.bill is running.", Optional.of(term), true);
    }

    private static Failed quarantine(Claimed call) {
        return new Failed(call, true, "InterruptedException", "error", Optional.empty(), true);
    }

    private ChannelStatus status() {
        return database.inspectAs("alice").overview().channels().stream()
                .filter(channel -> channel.name().equals("orders"))
                .findAny()
                .orElseThrow();
    }

    private EventInfo info(Claimed call) {
        return operations.show(id(call)).orElseThrow().event();
    }

    private Instant until(Claimed call) {
        return info(call).waiting().orElseThrow().until().orElseThrow();
    }

    private static UUID id(Claimed call) {
        return call.event().id();
    }
}
