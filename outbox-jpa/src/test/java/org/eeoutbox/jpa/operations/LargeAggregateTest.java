package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.backlog.JdbcBacklog;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The view and the gauges read a bounded number of rows, and must still be right about an aggregate that has more. */
@Tag("smoke")
class LargeAggregateTest {

    private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
    private final OutboxTables tables = new OutboxTables(pool);
    private final Schema schema = new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT);

    LargeAggregateTest() throws SQLException {}

    @AfterEach
    void close() {
        pool.dispose();
    }

    @Test
    void theViewShowsABlockerThatIsOlderThanAllRowsThatItReads() throws SQLException {
        Event blocker = tables.retry(Event.of("a", 1), "2099-01-01T00:00:00Z", 3);
        tables.block(blocker, 0, true);
        tables.blocked("a", 10_005);

        AggregateView view =
                new OperationsDatabase(pool, schema).inspectAs("olga").aggregate(AggregateRef.of("order", "a"), 1);

        assertThat(view.truncated()).isTrue();
        assertThat(view.blockers()).containsExactly(blocker.id().toString());
    }

    @Test
    void aLongBacklogIsEstimatedFromTheDensityOfItsFirstThousandEvents() throws SQLException {
        try (Connection writer = pool.getConnection()) {
            tables.pending(
                    writer,
                    IntStream.rangeClosed(1, 3000)
                            .mapToObj(sequence -> Event.of("a", sequence))
                            .toList());
        }
        assertThat(pending()).isEqualTo(3000);

        tables.execute("DELETE FROM outbox_event WHERE MOD(position, 2) = 0");
        assertThat(pending()).isEqualTo(1500);

        tables.execute("DELETE FROM outbox_event WHERE position BETWEEN 100 AND 2900");
        assertThat(pending()).as("a short one is counted").isEqualTo(100);
    }

    private long pending() {
        return new JdbcBacklog(pool, schema, 8)
                .read(Set.of("orders")).values().stream()
                        .mapToLong(standing -> standing.pending())
                        .sum();
    }
}
