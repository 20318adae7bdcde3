package org.eeoutbox.jpa.store.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.ShardId;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tables are recreated and get an event between two polls, so that no statement of the relay fails. */
class RecreatedTablesTest {

    private static final Set<String> CHANNELS = Set.of("orders");
    private static final ShardId SHARD = new ShardId("orders", 0);

    private final AtomicLong clock = new AtomicLong();
    private final JdbcConnectionPool pool =
            JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "");
    private final OutboxStore store = new JdbcOutboxStore(pool, schema(), 1, (sql, channel) -> true, clock::get);

    private Schema schema() {
        return new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @BeforeEach
    void recreate() throws SQLException {
        store.open(CHANNELS);
        execute("DROP ALL OBJECTS");
        schema().dialect();
        execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " sequence, content_type, occurred_at) VALUES ('orders', 0, RANDOM_UUID(), 'order', '1', 'placed',"
                + " 1, 1, 'application/json', CURRENT_TIMESTAMP)");
        assertThat(store.pending(CHANNELS)).isEmpty();
    }

    @AfterEach
    void drop() throws SQLException {
        execute("SHUTDOWN");
    }

    @Test
    void aPollFindsTheEventAfterAMinute() {
        clock.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(store.pending(CHANNELS)).containsExactly(SHARD);
    }

    @Test
    void aPollFindsTheEventAfterAClaimHasMissedItsShard() {
        assertThat(store.claim(SHARD, new Limits(1, 1 << 20, Duration.ofMinutes(1))))
                .isEmpty();

        assertThat(store.pending(CHANNELS)).containsExactly(SHARD);
    }
}
