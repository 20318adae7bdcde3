package org.eeoutbox.jpa.retention;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.UUID;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retention starts a removal only for the tables that have rows beyond their limit, which is five days here. */
class OldRowsTest {

    private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
    private final MutexRunner runner =
            new MutexRunner(pool, new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT), Mutex.CHANNELS);

    @AfterEach
    void close() {
        pool.dispose();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "9, 1, 1", "1, 9, 1", "1, 1, 9"})
    void eachTableIsJudgedByItsOwnOldestRow(int audit, int inbox, int sequence) throws SQLException {
        assertThat(find()).isEqualTo(new OldRows(false, false, false));

        runner.run(sql -> sql.update(
                        "INSERT INTO outbox_audit (id, at, actor, action, reason) VALUES (?, ?, 'ann', 'skip', 'test')",
                        UUID.randomUUID(),
                        daysAgo(audit))
                + sql.update(
                        "INSERT INTO outbox_inbox (consumer, event_id, processed_at) VALUES ('billing', '1', ?)",
                        daysAgo(inbox))
                + sql.update("INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid,"
                        + " last_sequence, seen_on) VALUES ('billing', '/shop', 'order', '42', 1, DATE '"
                        + LocalDate.ofInstant(daysAgo(sequence), ZoneOffset.UTC) + "')"));

        assertThat(find()).isEqualTo(new OldRows(audit > 5, inbox > 5, sequence > 5));
    }

    private OldRows find() {
        return OldRows.find(runner, daysAgo(5), daysAgo(5), 5);
    }

    private static Instant daysAgo(int days) {
        return Instant.now().minus(Duration.ofDays(days));
    }
}
