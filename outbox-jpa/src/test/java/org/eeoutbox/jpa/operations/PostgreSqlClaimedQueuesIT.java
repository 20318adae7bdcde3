package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ClaimedQueues;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.capture.JdbcParking;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.copies.RequestRows;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a claim reads about the parked queues of its events' aggregates. */
@Tag("smoke")
@Tag("guard")
class PostgreSqlClaimedQueuesIT {

    private static final String BILLING = "orders@billing";
    private static final String MAILER = "orders@mailer";
    private static final ShardId SHARD = new ShardId("orders", OutboxTables.SHARD);
    private static final Limits LIMITS = new Limits(100, 1_000_000, Duration.ofMinutes(1));

    @AutoClose
    private static final PostgreSqlServer POSTGRES = PostgreSqlServer.start("autovacuum=off");

    private OutboxTables tables;
    private Schema schema;
    private DataSource ofRelay;
    private Parking parking;
    private OutboxStore relay;

    @BeforeEach
    void install() throws SQLException {
        POSTGRES.reset();
        POSTGRES.install();
        tables = new OutboxTables(POSTGRES.owner());
        schema = new Schema(POSTGRES.owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        ofRelay = POSTGRES.as("outbox_relay");
        parking = new JdbcParking(ofRelay, schema, 8);
        relay = store(ofRelay);
        relay.open(Set.of(BILLING, MAILER));
        tables.pending(Event.of("a", 1));
    }

    @Test
    void theFirstClaimDoesNotKnow() {
        assertThat(emptyQueues(relay, LIMITS)).isEmpty();
        assertThat(emptyQueues(relay, LIMITS)).containsExactly(BILLING, MAILER);
    }

    /** With one byte for each row, the claim takes the statement for large payloads. */
    @ParameterizedTest
    @ValueSource(longs = {1_000_000, 100})
    void aQueueIsSeenInEveryState(long bytes) throws SQLException {
        Limits limits = new Limits(100, bytes, LIMITS.maxHold());
        emptyQueues(relay, limits);
        park(copy("a"));
        assertOnlyBillingHasQueue(limits);
        settleCopy(copy -> failed(copy, Optional.of(Duration.ofHours(1))));
        assertOnlyBillingHasQueue(limits);
        tables.execute("UPDATE outbox_waiting SET available_at = CURRENT_TIMESTAMP");
        settleCopy(copy -> Outcome.published(List.of(copy)));
        assertThat(emptyQueues(relay, limits)).containsExactly(BILLING, MAILER);
        park(copy("a"));
        settleCopy(copy -> failed(copy, Optional.empty()));
        assertOnlyBillingHasQueue(limits);
    }

    private void assertOnlyBillingHasQueue(Limits limits) {
        assertThat(parking.state(new AggregateKey(BILLING, "order", "a"))).isNotEqualTo(Parking.State.EMPTY);
        assertThat(emptyQueues(relay, limits)).containsExactly(MAILER);
    }

    @Test
    void skippedAndUnorderedCopiesAndThoseOfOtherAggregatesAreNoQueue() {
        emptyQueues(relay, LIMITS);
        park(copy("a"));
        settleCopy(copy ->
                new Outcome(List.of(), List.of(new Failed(copy, true, "kind", "error", Optional.empty(), false))));
        park(copy("a").unordered());
        park(copy("A"));
        park(OutboxMessage.about("invoice", "a").channel(BILLING).type("placed"));

        assertThat(emptyQueues(relay, LIMITS)).containsExactly(BILLING, MAILER);
    }

    /** Three queries answer whether an aggregate has a queue. A false "empty" from any of them would reorder effects. */
    @ParameterizedTest
    @CsvSource({
        "no rows, EMPTY, true",
        "pending, DRAINING, false",
        "blocked, HELD, false",
        "quarantined, HELD, false",
        "skipped, EMPTY, true",
        "scheduled, EMPTY, true",
        "expired counter, DRAINING, false",
        "catch-up, HELD, false",
        "quarantined catch-up, HELD, false",
        "skipped catch-up, EMPTY, false"
    })
    void theThreeQueriesAgree(String rows, Parking.State state, boolean emptyToFastQueries) throws SQLException {
        emptyQueues(relay, LIMITS);
        create(rows);

        AggregateKey key = new AggregateKey(BILLING, "order", "a");
        assertThat(parking.state(key)).isEqualTo(state);
        assertThat(parking.withoutQueue(Set.of(key)).contains(key)).isEqualTo(emptyToFastQueries);
        assertThat(emptyQueues(relay, LIMITS).contains(BILLING)).isEqualTo(emptyToFastQueries);
    }

    private void create(String rows) throws SQLException {
        if (rows.contains("catch-up")) {
            requestCatchUp();
        } else if (!rows.equals("no rows")) {
            park(rows.equals("scheduled") ? copy("a").unordered().availableAt(Instant.now()) : copy("a"));
        }
        switch (rows.split(" ", -1)[0]) {
            case "blocked" -> settleCopy(copy -> failed(copy, Optional.of(Duration.ofHours(1))));
            case "quarantined" -> settleCopy(copy -> failed(copy, Optional.empty()));
            case "skipped" ->
                settleCopy(copy -> new Outcome(
                        List.of(), List.of(new Failed(copy, true, "kind", "error", Optional.empty(), false))));
            case "expired" -> {
                tables.execute("UPDATE outbox_schema SET applied_at = CURRENT_TIMESTAMP WHERE version = -2");
                tables.execute("DELETE FROM outbox_aggregate");
            }
            default -> {}
        }
    }

    private void requestCatchUp() throws SQLException {
        UUID request = UUID.randomUUID();
        OutboxEvent missed = new OutboxEvent(
                UUID.randomUUID(),
                copy("a").json("{}").build(),
                OptionalLong.of(1),
                OptionalLong.of(0),
                Instant.EPOCH,
                0,
                1);
        relay.offer(List.of(new OutboxStore.ServedConsumer("orders", "billing", true)));
        schema.runner(ofRelay).commit(sql -> {
            new RequestRows(sql, BILLING)
                    .insert(
                            request,
                            missed,
                            ReprocessRequest.ofMissed(request, missed),
                            ReprocessRequest.CATCH_UP_FORMAT);
            return true;
        });
    }

    /** A node whose claim has ended parks an event, and settles it without the shard's lock. */
    @Test
    void aPredecessorThatIsParkedBetweenTheLockAndTheReadIsSeen() throws SQLException {
        tables.pending(Event.of("a", 2));
        OutboxStore overtaken = store(BeforeStatement.once(ofRelay, "empty_queue", () -> {
            park(copy("a"));
            tables.execute("DELETE FROM outbox_event WHERE channel = 'orders' AND sequence = 1");
        }));
        emptyQueues(overtaken, LIMITS);

        assertThat(emptyQueues(overtaken, LIMITS)).containsExactly(MAILER);
    }

    @Test
    void nothingIsReadWithoutTheIndexOfPendingCopies() throws SQLException {
        tables.execute("DROP INDEX outbox_event_parked");
        emptyQueues(relay, LIMITS);

        assertThat(emptyQueues(relay, LIMITS)).isEmpty();
    }

    /** The plan is made while the tables are empty, and is kept. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherAggregatesBlocksAreNotScanned(boolean analyzed) throws SQLException {
        if (analyzed) {
            tables.execute("ANALYZE outbox_blocked, outbox_event, outbox_waiting, outbox_quarantine, outbox_channel");
        }
        AtomicReference<String> claim = new AtomicReference<>();
        OutboxStore watched = store(BeforeStatement.watching(ofRelay, "empty_queue", claim::set));
        emptyQueues(watched, LIMITS);
        emptyQueues(watched, LIMITS);
        try (Connection connection = ofRelay.getConnection()) {
            connection.setAutoCommit(false);
            schema.dialect().newClaimReader().lock(schema.context().on(connection), SHARD, LIMITS.maxHold());
            List<String> plan = Sql.verbatim(connection)
                    .strings(
                            "EXPLAIN " + claim.get(),
                            1_000,
                            1_000,
                            BILLING,
                            BILLING,
                            BILLING,
                            BILLING,
                            BILLING,
                            MAILER,
                            MAILER,
                            MAILER,
                            MAILER,
                            MAILER,
                            "orders",
                            SHARD.shard(),
                            0,
                            100);

            assertThat(String.join("\n", plan))
                    .contains("outbox_blocked_pk", "outbox_event_parked")
                    .containsOnlyOnce("outbox_event_claim")
                    .doesNotContain("outbox_blocked_shard", "Seq Scan", "Sort");
        }
    }

    private OutboxStore store(DataSource source) {
        return new JdbcOutboxStore(source, schema, 8, true);
    }

    private static List<String> emptyQueues(OutboxStore store, Limits limits) {
        try (Claim claim = store.claim(SHARD, limits).orElseThrow()) {
            ClaimedQueues first = (ClaimedQueues) claim.events().get(0);
            return List.of(BILLING, MAILER).stream()
                    .filter(first::hadEmptyQueue)
                    .toList();
        }
    }

    private static OutboxMessage.Builder copy(String aggregate) {
        return OutboxMessage.about("order", aggregate).channel(BILLING).type("placed");
    }

    private void park(OutboxMessage.Builder copy) {
        assertThat(parking.park(UUID.randomUUID(), copy.json("{}").build(), false, null))
                .isPresent();
    }

    private void settleCopy(Function<Claimed, Outcome> outcome) {
        ShardId shard = relay.pending(Set.of(BILLING)).iterator().next();
        Claim claim = relay.claim(shard, LIMITS).orElseThrow();
        claim.settle(outcome.apply(claim.events().get(0)));
    }

    private static Outcome failed(Claimed copy, Optional<Duration> retryAfter) {
        return new Outcome(List.of(), List.of(new Failed(copy, true, "kind", "error", retryAfter, true)));
    }
}
