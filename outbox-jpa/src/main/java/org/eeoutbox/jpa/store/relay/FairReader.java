package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.ClaimReader.Lock;
import org.eeoutbox.jpa.dialect.ClaimReader.Page;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.RowReader;
import org.eeoutbox.jpa.store.copies.QueueColumns;
import org.jspecify.annotations.Nullable;

/**
 * Reads the backlog of one shard. While a few aggregates fill its head, up to half of each claim goes to the events that a
 * {@link BackwardScan} finds behind them. Used by one claim at a time.
 *
 * <p>Scanning is paced by the events claimed. A pass over n rows takes n / 20 events. If it finds any, the next one starts
 * n / 4 events after it began; otherwise only new rows are scanned.
 */
final class FairReader {

    private static final int MAX_SLICE = 20_000;
    private static final int PEAK_ROWS_PER_EVENT = 20;
    private static final int MEAN_ROWS_PER_EVENT = 4;

    private final ClaimReader reader;
    private final QueueColumns queues;
    private final BusyAggregates busy = new BusyAggregates();
    private @Nullable BackwardScan scan;

    /** The first position of the previous claim. Scans end there, above the index entries of settled rows. */
    private long head;

    // scanStartedAt and lastSliceAt are counts of claimed events, not times.
    private long scanStartedAt;
    private long lastSliceAt;

    FairReader(ClaimReader reader, QueueColumns queues) {
        this.reader = reader;
        this.queues = queues;
    }

    /**
     * Reads a claim's pending events: the head of the shard, plus those that the backward scan has found. The head is
     * read last, so that its snapshot includes every predecessor that the scan has not reached.
     */
    Page<Row> events(Sql sql, Lock lock, BlockedAggregates blocked, int rows, long bytes) throws SQLException {
        Sql.Mapper<Row> mapper = new RowReader(sql.syntax(), lock.shard());
        advance(sql, lock, blocked);
        List<Row> ahead =
                scan != null && scan.hasReached(head) ? scan.read(sql, rows / 2, bytes / 2, mapper) : List.of();
        long bytesLeft = bytes - bytes(ahead);
        QueueColumns.Selection selection = queues.select(sql);
        Page<Row> read = reader.events(
                sql,
                lock,
                rows - ahead.size(),
                bytesLeft,
                selection.columns(),
                row -> mapper.map(row).with(selection.read(row)));
        Page<Row> page = new Page<>(blocked.applyTo(sql, lock.shard(), read.rows()), read.more());
        if (page.rows().isEmpty() || (!page.more() && bytes(page.rows()) < bytesLeft)) {
            return page;
        }
        busy.count(page.rows());
        List<Row> events = new ArrayList<>(page.rows());
        head = events.get(0).event().position();
        long last = events.get(events.size() - 1).event().position();
        // Rows that committed late or were unblocked can open a gap between the page and the scan.
        if (scan != null && scan.hasReached(last)) {
            blocked.applyTo(sql, lock.shard(), ahead).stream()
                    .filter(row -> row.event().position() > last)
                    .forEach(events::add);
        }
        return new Page<>(events, true);
    }

    private void advance(Sql sql, Lock lock, BlockedAggregates blocked) throws SQLException {
        if (scan != null) {
            scan.dropBlocked(sql, blocked);
        }
        long claimed = busy.events() - lastSliceAt;
        if (claimed < BusyAggregates.SAMPLE) {
            return;
        }
        if (busy.dominate() && (scan == null || mayReplace(scan))) {
            scan = new BackwardScan(
                    lock.shard(), reader.eventsByIndex(), busy.keys(), scan == null ? 0 : scan.searched());
            scanStartedAt = busy.events();
        }
        if (scan != null && !scan.hasReached(head)) {
            scan.advance(sql, head, (int) Math.min(MAX_SLICE, claimed * PEAK_ROWS_PER_EVENT), blocked);
            lastSliceAt = busy.events();
        }
    }

    private boolean mayReplace(BackwardScan previous) {
        return previous.isEmpty()
                && previous.hasReached(head)
                && previous.cost() <= (busy.events() - scanStartedAt) * MEAN_ROWS_PER_EVENT;
    }

    private static long bytes(List<Row> rows) {
        return rows.stream().mapToLong(Row::bytes).sum();
    }
}
