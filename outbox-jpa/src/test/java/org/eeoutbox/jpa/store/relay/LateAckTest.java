package org.eeoutbox.jpa.store.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A late ack takes no lock, so it can remove an event that another relay has claimed meanwhile. */
class LateAckTest {

    private static final ShardId SHARD = new ShardId("orders", 0);
    private static final Limits LIMITS = new Limits(10, 1 << 20, Duration.ofMinutes(1));

    private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
    private final Schema schema = new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT);
    private final OutboxStore slow = new JdbcOutboxStore(pool, schema, 1, true);
    private final OutboxStore other = new JdbcOutboxStore(pool, schema, 1, true);

    @BeforeEach
    void storeTwoEvents() throws SQLException {
        slow.open(Set.of("orders"));
        other.open(Set.of("orders"));
        try (Connection connection = pool.getConnection()) {
            Sql.verbatim(connection)
                    .execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type,"
                            + " schema_version, sequence, content_type, occurred_at) SELECT 'orders', 0, RANDOM_UUID(),"
                            + " 'order', '1', 'placed', 1, x, 'text/plain', CURRENT_TIMESTAMP FROM SYSTEM_RANGE(1, 2)");
        }
    }

    @AfterEach
    void close() {
        pool.dispose();
    }

    @ParameterizedTest
    @CsvSource({"PT1H, true", ", true", ", false"})
    void theOtherRelaysNackBlocksNothing(@Nullable Duration retryAfter, boolean hold) throws SQLException {
        try (Claim claim = claimBeforeTheLateAck()) {
            Claimed first = claim.events().get(0);
            claim.settle(new Outcome(
                    List.of(),
                    List.of(new Failed(first, true, "Kind", "refused", Optional.ofNullable(retryAfter), hold))));
        }

        assertThat(sequencesIn("outbox_blocked")).isEmpty();
        assertThat(sequencesIn("outbox_waiting")).isEmpty();
        assertThat(sequencesIn("outbox_quarantine")).isEmpty();
        try (Claim next = other.claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(next.events())
                    .extracting(each -> each.event().sequence().orElseThrow())
                    .containsExactly(2L);
        }
    }

    @Test
    void theOtherRelaysAckAddsNoSecondRowToTheHistory() throws SQLException {
        try (Claim claim = claimBeforeTheLateAck()) {
            assertThat(claim.settle(Outcome.published(claim.events()))).isOne();
        }

        assertThat(sequencesIn("outbox_published")).containsExactly("1", "2");
    }

    private Claim claimBeforeTheLateAck() {
        Outcome ack;
        try (Claim expired = slow.claim(SHARD, LIMITS).orElseThrow()) {
            ack = Outcome.published(expired.events().subList(0, 1));
        }
        Claim claim = other.claim(SHARD, LIMITS).orElseThrow();
        assertThat(slow.settle(SHARD, ack)).isOne();
        return claim;
    }

    private List<String> sequencesIn(String table) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return Sql.verbatim(connection).strings("SELECT sequence FROM " + table + " ORDER BY sequence");
        }
    }
}
