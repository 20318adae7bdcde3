package org.eeoutbox.jpa.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A poll releases one batch of a burst of due events, and the claims release the rest when they run short. */
class ScheduledEventsTest {

    private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
    private final Schema schema = new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT);
    private final SqlRunner runner = schema.runner(pool);
    private final ScheduledEvents scheduled = new ScheduledEvents();

    @AfterEach
    void close() {
        pool.dispose();
    }

    @Test
    void aBurstIsReleasedWithoutAnotherPoll() throws SQLException {
        new JdbcOutboxStore(pool, schema, 2, true).open(Set.of("orders"));
        runner.commit(sql -> sql.update("INSERT INTO outbox_waiting (channel, shard, position, id, aggregatetype,"
                + " aggregateid, type, schema_version, content_type, occurred_at, reason, available_at)"
                + " SELECT 'orders', " + ScheduledEvents.SHARD + ", x, RANDOM_UUID(), 'order', x, 'due', 1,"
                + " 'text/plain', NOW(), 'scheduled', DATEADD(HOUR, CASE WHEN x > 2100 THEN 1 ELSE -1 END, NOW())"
                + " FROM SYSTEM_RANGE(1, 2105)"));

        runner.read(sql -> scheduled.releaseFirst(sql, schema.dialect(), List.of("orders")));
        assertThat(scheduled.isBehind("orders")).isTrue();
        beforeAClaim();
        assertThat(unreleased()).as("while the claims have enough").isEqualTo("1105");

        scheduled.runShort("orders");
        beforeAClaim();
        assertThat(unreleased()).as("those that are not due").isEqualTo("5");
        assertThat(scheduled.isBehind("orders")).isFalse();
    }

    private void beforeAClaim() {
        scheduled.releaseNext(work -> runner.commitRetrying("release", false, work), schema.dialect(), "orders");
    }

    private String unreleased() throws SQLException {
        return runner.read(sql -> sql.strings("SELECT COUNT(*) FROM outbox_waiting WHERE reason = 'scheduled'"))
                .get(0);
    }
}
