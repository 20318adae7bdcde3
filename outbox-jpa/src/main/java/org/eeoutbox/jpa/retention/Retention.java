package org.eeoutbox.jpa.retention;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.store.History;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.spi.Housekeeping;
import org.eeoutbox.spi.PublishedArchive;
import org.eeoutbox.spi.PublishedArchive.Published;

/**
 * Removes rows that are past their retention: on PostgreSQL the history by dropping partitions, everything else in
 * small batches. It deletes only history, audit, inbox and idle counters, so no unpublished event is ever
 * within its reach. Every transaction first takes one row lock, so that one node at a time works; a pool of one
 * connection is enough. Safe for use by several threads.
 */
public final class Retention implements Housekeeping {

    /** Small enough to be gone within milliseconds, large enough to keep up with any relay. */
    private static final int BATCH = 1_000;

    /** How much longer than a batch takes the database is then left alone. */
    private static final int RESTS = 3;

    /** For one table. */
    private static final long LONGEST_RUN_NANOS = 30_000_000_000L;

    /** Bytes that an archive is given at once. */
    private static final long LARGEST_ARCHIVED = 8L << 20;

    private static final String PUBLISHED_AT = "published_at";

    private final Transactions transactions;
    private final Schema schema;
    private final RetentionPeriods periods;
    private final Iterable<PublishedArchive> archives;
    private final LongSupplier nanoClock;
    private final Optional<CounterExpiry> counters;
    private RetentionDialect.HistoryTables history;

    /**
     * A retention that has not touched the database yet.
     *
     * @param dataSource where the tables are; its connections must allow local transactions
     * @param schema the check that they are there
     * @param periods how long to keep what
     * @param archives take published events before they go; may be empty
     * @param nanoClock a monotonic clock in nanoseconds
     */
    public Retention(
            DataSource dataSource,
            Schema schema,
            RetentionPeriods periods,
            Iterable<PublishedArchive> archives,
            LongSupplier nanoClock) {
        this.transactions = new Transactions(dataSource, schema, Mutex.RETENTION);
        this.schema = schema;
        this.periods = periods;
        this.archives = archives;
        this.nanoClock = nanoClock;
        this.counters = periods.counters().map(period -> new CounterExpiry(schema, period, nanoClock));
    }

    @Override
    public void run() {
        List<SQLException> failures = new ArrayList<>();
        attempt(failures, () -> clean("outbox_audit", "at", periods.audit()));
        attempt(failures, () -> clean("outbox_inbox", "processed_at", periods.inbox()));
        attempt(failures, this::forgetSequences);
        attempt(failures, this::cleanHistory);
        counters.ifPresent(expiry -> attempt(failures, () -> inBatches(expiry::step)));
        if (!failures.isEmpty()) {
            SQLException first = failures.get(0);
            throw new OutboxStoreException(
                    "The outbox could not remove old rows" + SqlErrors.describe(first) + " Retrying in a minute.",
                    first);
        }
    }

    /** What is wrong with one table keeps no other from being cleaned. */
    private static void attempt(List<SQLException> failures, Step step) {
        try {
            step.run();
        } catch (SQLException e) {
            failures.add(e);
        }
    }

    private interface Step {
        void run() throws SQLException;
    }

    private void cleanHistory() throws SQLException {
        for (String table : history().rotate()) {
            clean(table, PUBLISHED_AT, periods.published());
        }
    }

    private synchronized RetentionDialect.HistoryTables history() {
        if (history == null) {
            history = schema.dialect().history(transactions, schema.names(), periods.published(), this::archiveRows);
        }
        return history;
    }

    private void clean(String table, String column, Duration period) throws SQLException {
        inBatches(sql -> cleanBatch(sql, table, column, period));
    }

    /** Later than the keys of the same day, without which a late duplicate could not be told from an inversion. */
    private void forgetSequences() throws SQLException {
        inBatches(sql -> schema.dialect().forgetSequences(sql, periods.inbox().toDays() + 1, BATCH) == BATCH);
    }

    /**
     * Works until a batch says that nothing is left, or it is the next table's turn. Old rows are in no hurry: the database
     * is left to the relay and the application for most of the time.
     */
    private void inBatches(LocalTransaction.Work<Boolean> batch) throws SQLException {
        long until = nanoClock.getAsLong() + LONGEST_RUN_NANOS;
        boolean more = true;
        while (more && nanoClock.getAsLong() - until < 0) {
            long begin = nanoClock.getAsLong();
            more = transactions.alone(batch).orElse(false);
            if (more) {
                LockSupport.parkNanos(RESTS * (nanoClock.getAsLong() - begin));
            }
        }
    }

    /** Removes the oldest rows, all up to one point in time; {@code true} if more are left. */
    private boolean cleanBatch(Sql sql, String table, String column, Duration period) throws SQLException {
        String oldest = "SELECT " + column + " FROM " + table + " WHERE " + column + " < "
                + sql.syntax().later() + " ORDER BY " + column + sql.syntax().limit(BATCH);
        List<Instant> times = sql.list(row -> sql.instant(row, 1), oldest, -period.toMillis());
        if (times.isEmpty()) {
            return false;
        }
        Instant last = times.get(times.size() - 1);
        String expired = table + " WHERE " + column + " <= ?";
        if (column.equals(PUBLISHED_AT)) {
            archiveRows(sql, expired, last);
        }
        sql.update("DELETE FROM " + expired, last);
        return times.size() == BATCH;
    }

    /** Hands rows to the archives, some at a time, since there may be more than fit into the memory. */
    private void archiveRows(Sql sql, String from, Object... parameters) throws SQLException {
        if (!archives.iterator().hasNext()) {
            return;
        }
        List<Published> some = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        Sql.RowHandler collect = row -> {
            Published published = History.read(sql.syntax(), row);
            some.add(published);
            if (bytes.addAndGet(published.event().message().payloadSize()) >= LARGEST_ARCHIVED
                    || some.size() == BATCH) {
                archive(some);
                some.clear();
                bytes.set(0);
            }
        };
        sql.stream(
                collect,
                "SELECT " + History.COLUMNS + " FROM " + from + " ORDER BY published_at, position",
                parameters);
        archive(some);
    }

    private void archive(List<Published> events) {
        if (events.isEmpty()) {
            return;
        }
        for (PublishedArchive archive : archives) {
            try {
                archive.archive(List.copyOf(events));
            } catch (RuntimeException e) {
                throw new OutboxStoreException(
                        "The archive " + archive.getClass().getName() + " failed to store " + events.size()
                                + " published events; they stay in outbox_published and will be retried.",
                        e);
            }
        }
    }
}
