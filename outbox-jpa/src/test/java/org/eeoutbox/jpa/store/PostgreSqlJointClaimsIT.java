package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Claims of several shards that share their statements. An event is named by its aggregate and its sequence, as in a1. */
@Tag("smoke")
@Tag("guard")
class PostgreSqlJointClaimsIT {

    private static final List<ShardId> SHARDS = IntStream.range(0, 8)
            .mapToObj(number -> new ShardId("orders", number))
            .toList();
    private static final Limits LIMITS = new Limits(3, 24_000, Duration.ofMinutes(10));

    @AutoClose
    private static final PostgreSqlServer POSTGRES = PostgreSqlServer.start("autovacuum=off");

    private Sql sql;
    private CountedPool pool;
    private JdbcOutboxStore store;
    private JdbcOutboxStore otherNode;

    @BeforeEach
    void install() throws SQLException {
        POSTGRES.reset();
        POSTGRES.install();
        sql = Sql.verbatim(POSTGRES.owner().getConnection());
        Schema schema = new Schema(POSTGRES.owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        pool = new CountedPool(POSTGRES.as("outbox_relay"));
        store = new JdbcOutboxStore(pool.dataSource(), schema, 8, true);
        otherNode = new JdbcOutboxStore(POSTGRES.owner(), schema, 8, false);
        store.open(Set.of("orders"));
        store.pending(Set.of("orders"));
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
        assertThat(pool.inUse()).isZero();
    }

    @Test
    void eightShardsTakeThreeStatements() throws SQLException {
        for (int shard = 0; shard < 8; shard++) {
            put(shard, "s" + shard, 2, 1);
        }
        int before = pool.statements();

        assertThat(publish(store.claimAll(SHARDS, LIMITS))).isEqualTo(16);

        assertThat(store.claimsJointly()).isTrue();
        assertThat(pool.statements() - before).isEqualTo(3);
        assertThat(namesIn("outbox_published")).hasSize(16);
        assertThat(namesIn("outbox_event")).isEmpty();
    }

    @Test
    void eachShardHasItsFirstEventsInOrder() throws SQLException {
        put(0, "a", 5, 1);
        put(1, "b", 2, 1);

        assertThat(claimAndPublish()).containsExactly("a1 a2 a3 more", "b1 b2");
        assertThat(claimAndPublish()).containsExactly("a4 a5");
    }

    @Test
    void lockedAndPausedShardsAreLeftOut() throws SQLException {
        put(0, "a", 1, 1);
        put(1, "b", 1, 1);

        try (Claim held = otherNode.claim(SHARDS.get(0), LIMITS).orElseThrow()) {
            assertThat(describe(held)).isEqualTo("a1");
            assertThat(claimAndPublish()).containsExactly("b1");
        }
        sql.update("UPDATE outbox_channel SET paused_since = now()");

        assertThat(store.claimAll(SHARDS, LIMITS)).isEmpty();
    }

    @Test
    void aFailedEventBlocksItsSuccessorsUntilItsRetry() throws SQLException {
        put(0, "a", 2, 1);
        put(1, "b", 1, 1);
        Claim failing = otherNode.claim(SHARDS.get(0), LIMITS).orElseThrow();
        failing.settle(new Outcome(
                List.of(),
                List.of(new Failed(
                        failing.events().get(0), true, "Refused", "", Optional.of(Duration.ofHours(1)), true))));

        assertThat(claimAndPublish()).containsExactly("more", "b1");
        sql.update("UPDATE outbox_waiting SET available_at = now() WHERE reason = 'retry'");

        assertThat(claimAndPublish()).containsExactly("a1");
        assertThat(claimAndPublish()).containsExactly("a2");
    }

    @Test
    void largePayloadsArriveWholeAndExceedTheBytesByOneEventAtMost() throws SQLException {
        put(0, "a", 3, 1_000);
        put(1, "b", 1, 22_000);
        put(2, "c", 1, 22_000);

        Map<ShardId, Claim> claims = store.claimAll(SHARDS, LIMITS);

        assertThat(claims.values().stream()
                        .flatMap(claim -> claim.events().stream())
                        .map(row -> row.event().message().payloadSize()))
                .containsExactlyInAnyOrder(1_000, 1_000, 1_000, 22_000);
        assertThat(SHARDS.subList(1, 3)).allMatch(shard -> claims.get(shard).more());
        publish(claims);
        assertThat(publish(store.claimAll(SHARDS, LIMITS))).isOne();
    }

    @Test
    void onlyAckedEventsLeaveAndThoseOfAnotherNodeAreNotCounted() throws SQLException {
        put(0, "a", 2, 1);
        put(1, "b", 2, 1);
        Collection<Claim> claims =
                otherNode.claimAll(SHARDS.subList(0, 2), LIMITS).values();
        Map<Claim, Collection<Claimed>> acked = claims.stream()
                .collect(
                        Collectors.toMap(claim -> claim, claim -> claim.events().subList(0, 1)));
        sql.update("DELETE FROM outbox_event WHERE aggregateid = 'b' AND sequence = 1");

        otherNode.settleAhead(acked);

        assertThat(claims.stream()
                        .mapToInt(claim -> claim.settle(Outcome.published(acked.get(claim))))
                        .sum())
                .isOne();
        assertThat(namesIn("outbox_event")).containsExactly("a2", "b2");
        assertThat(namesIn("outbox_published")).as("without a history").isEmpty();
    }

    private List<String> claimAndPublish() {
        Map<ShardId, Claim> claims = store.claimAll(SHARDS, LIMITS);
        publish(claims);
        return SHARDS.stream()
                .filter(claims::containsKey)
                .map(shard -> describe(claims.get(shard)))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static String describe(Claim claim) {
        StringJoiner text = new StringJoiner(" ");
        claim.events()
                .forEach(row -> text.add(row.event().message().aggregateId()
                        + row.event().sequence().orElseThrow()));
        return (claim.more() ? text.add("more") : text).toString();
    }

    private int publish(Map<ShardId, Claim> claims) {
        store.settleAhead(claims.values().stream().collect(Collectors.toMap(claim -> claim, Claim::events)));
        return claims.values().stream()
                .mapToInt(claim -> claim.settle(Outcome.published(claim.events())))
                .sum();
    }

    private List<String> namesIn(String table) throws SQLException {
        return sql.strings("SELECT aggregateid || sequence FROM " + table + " ORDER BY position");
    }

    private void put(int shard, String aggregate, int events, int bytes) throws SQLException {
        sql.update(
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version, sequence,"
                        + " content_type, payload, occurred_at) SELECT 'orders', ?, gen_random_uuid(), 'order', ?, 'placed', 1, n,"
                        + " 'text/plain', ?, now() FROM generate_series(1, ?) n",
                shard,
                aggregate,
                new byte[bytes],
                events);
    }
}
