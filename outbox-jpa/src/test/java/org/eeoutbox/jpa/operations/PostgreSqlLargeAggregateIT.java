package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.jpa.operations.LongQueueContract.WHY;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What each event of one very long aggregate costs an operator's command, in buffers and in allocated bytes. */
@NullMarked
class PostgreSqlLargeAggregateIT {

    private static final Postgres POSTGRES =
            Postgres.startNonDurable("shared_preload_libraries=pg_stat_statements", "autovacuum=off");

    private static final String COLUMNS = "channel, shard, position, id, aggregatetype, aggregateid, type,"
            + " schema_version, sequence, content_type, payload, occurred_at";

    private final OutboxTables tables = new OutboxTables(POSTGRES.dataSource());
    private final OperationsDatabase database = new OperationsDatabase(
            POSTGRES.dataSource(), new Schema(POSTGRES.dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT));

    enum Shape {
        PENDING,
        BLOCKED,
        /** Pending events, of which a discard keeps the first. */
        FIRST_STAYS,
        /** Parked copies, half of which have been discarded. */
        COPIES
    }

    PostgreSqlLargeAggregateIT() throws SQLException {}

    @AfterAll
    static void stop() {
        POSTGRES.close();
    }

    @ParameterizedTest
    @CsvSource({"PENDING, true", "BLOCKED, false", "FIRST_STAYS, false"})
    void aDiscardAndItsPreviewReadAsManyBuffersForEachEventOfALongerAggregate(Shape shape, boolean analyzed)
            throws SQLException {
        List<Double> few = buffersOfDiscard(shape, analyzed, 10_000);
        List<Double> many = buffersOfDiscard(shape, analyzed, 100_000);

        assertThat(many.get(0)).as("preview").isLessThan(few.get(0) * 1.3);
        assertThat(many.get(1)).as("discard").isLessThan(few.get(1) * 1.3);
    }

    private List<Double> buffersOfDiscard(Shape shape, boolean analyzed, int events) throws SQLException {
        fill(shape, events);
        if (analyzed) {
            tables.execute("ANALYZE");
        }
        int selected = shape == Shape.FIRST_STAYS ? events - 1 : events;
        return List.of(buffersOfDiscard(WHY.asDryRun(), selected), buffersOfDiscard(WHY, selected));
    }

    private double buffersOfDiscard(Intent intent, int events) throws SQLException {
        tables.execute("CREATE EXTENSION IF NOT EXISTS pg_stat_statements; SELECT pg_stat_statements_reset()");
        EventCriteria placed = EventCriteria.in(EventState.PENDING).type("order.placed");
        assertThat(database.as("alice")
                        .discardUnpublished(placed, intent, progress -> {})
                        .outcome()
                        .done())
                .isEqualTo(events);
        String buffers = "SELECT SUM(shared_blks_hit + shared_blks_read) FROM pg_stat_statements";
        return Double.parseDouble(tables.rows(buffers).get(0)) / events;
    }

    @ParameterizedTest
    @EnumSource(names = {"PENDING", "BLOCKED", "COPIES"})
    void inspectAllocatesNoMoreForEachEventOfALongerAggregate(Shape shape) throws SQLException {
        long few = bytesOfInspect(shape, 1_000) / 1_000;
        long many = bytesOfInspect(shape, 10_000) / 10_000;
        long beyondItsLimit = bytesOfInspect(shape, 100_000) / 100_000;

        assertThat(List.of(many, beyondItsLimit)).allMatch(bytes -> bytes < few * 1.2);
        assertThat(many).isLessThan(shape == Shape.COPIES ? 30_000 : 15_000);
    }

    private long bytesOfInspect(Shape shape, int events) throws SQLException {
        fill(shape, events);
        OutboxInspection inspection = database.inspectAs("olga");
        AggregateRef aggregate = AggregateRef.of("order", "a");
        inspection.aggregate(aggregate, 50);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(inspection.aggregate(aggregate, 50).total().value())
                .isGreaterThanOrEqualTo(Math.min(events, 10_000));
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private void fill(Shape shape, int events) throws SQLException {
        tables.execute("TRUNCATE outbox_event, outbox_waiting, outbox_quarantine, outbox_blocked, outbox_audit,"
                + " outbox_consumer; ANALYZE");
        tables.execute("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('orders', 'billing', TRUE, now()), ('orders', 'shipping', TRUE, now())");
        String rows = " FROM generate_series(1, " + events + ") n";
        // The ids ascend, as those of fired events do.
        String values =
                "3, n, CAST(lpad(to_hex(n), 32, '0') AS uuid), 'order', 'a', 'order.placed', 1, n, 'text/plain',"
                        + " CAST(repeat('x', 200) AS bytea), now() - interval '1 hour'";
        if (shape == Shape.COPIES) {
            tables.execute("INSERT INTO outbox_event (" + COLUMNS + ", headers) SELECT 'orders@billing', " + values
                    + ", '{\"ce.id\":\"origin-' || n || '\"}'" + rows + " WHERE n % 2 = 0");
            tables.execute("INSERT INTO outbox_audit (id, at, actor, action, reason, channel, aggregatetype,"
                    + " aggregateid, event_id, origin_id, done) SELECT gen_random_uuid(), now(), 'alice', 'discard',"
                    + " 'test', 'orders@billing', 'order', 'a', gen_random_uuid(), 'origin-' || n, TRUE" + rows
                    + " WHERE n % 2 = 1");
        } else if (shape == Shape.BLOCKED) {
            tables.block(tables.quarantined(OutboxTables.Event.of("a", 1), "kind", "error"), 0, true);
            tables.execute("UPDATE outbox_quarantine SET position = 1");
            tables.execute("INSERT INTO outbox_waiting (" + COLUMNS + ", reason) SELECT 'orders', " + values
                    + ", 'blocked'" + rows + " WHERE n > 1");
        } else {
            tables.execute("INSERT INTO outbox_event (" + COLUMNS + ") SELECT 'orders', " + values + rows);
        }
        if (shape == Shape.FIRST_STAYS) {
            tables.execute("UPDATE outbox_event SET type = 'order.opened' WHERE sequence = 1");
        }
    }
}
