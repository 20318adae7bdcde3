package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.db.postgresql.PartitionRanges.Range;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * The partitions of outbox_published on PostgreSQL: some hours, or days of a long retention, ahead of time, and none that
 * is past its retention. A role that may not create tables leaves everything in the default partition, where the batches
 * clean up.
 */
final class HistoryPartitions implements RetentionDialect.HistoryTables {

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");

    private static final String DEFAULT = "outbox_published_default";
    private static final Duration LONGEST_HOURLY = Duration.ofDays(2);
    private static final int AHEAD = 3;
    private static final int LONGEST_STANDSTILL_MILLIS = 2_000;

    /**
     * The number of consecutive retention runs, about an hour's worth, after which a partition that is always in use is
     * emptied row by row.
     */
    private static final int PATIENCE = 60;

    /** Attaching a partition scans the default one, under a lock that settlements into it wait for. */
    private static final long LARGE_DEFAULT_BYTES = 256L << 20;

    /** The speed of that scan on a slow disk. */
    private static final long BYTES_PER_SECOND = 50L << 20;

    private static final Duration LONGEST_SCAN = Duration.ofHours(6);

    /** Several retention runs fit into this time. */
    private static final Duration NEXT_RUNS = Duration.ofMinutes(10);

    private static final Duration SOON = Duration.ofSeconds(5);

    private static final String NO_RIGHT = "42501";
    private static final String LOCK_NOT_FREE = "55P03";
    private static final String ROWS_IN_DEFAULT = "23514";
    private static final String OVERLAP = "42P17";
    private static final String MADE_BY_ANOTHER = "42P07";
    private static final String DROPPED_BY_ANOTHER = "42P01";

    private final RetentionDialect.Runner transactions;
    private final Names names;
    private final AtomicInteger inUse = new AtomicInteger();
    private volatile boolean mayNot;

    HistoryPartitions(RetentionDialect.Runner transactions, Names names) {
        this.transactions = transactions;
        this.names = names;
    }

    /**
     * Makes the next partitions and drops the old ones, each in a transaction of its own.
     *
     * @return the tables whose old rows are to be deleted one by one; not those that go with their partition once it is
     *     old as a whole, or nobody uses it any more
     */
    @Override
    public List<String> rotate(Duration retention, Instant before, RetentionDialect.Archiver archiver)
            throws SQLException {
        PartitionRanges ranges = transactions.read(sql -> PartitionRanges.read(sql, names));
        List<String> toEmpty = new ArrayList<>(List.of(DEFAULT));
        if (!retention.isZero() && !mayNot) {
            makeAhead(ranges, retention.compareTo(LONGEST_HOURLY) <= 0 ? ChronoUnit.HOURS : ChronoUnit.DAYS);
        }
        List<String> used = dropOld(ranges.ours(), before, archiver);
        if (used.isEmpty()) {
            inUse.set(0);
        } else if (inUse.incrementAndGet() > PATIENCE) {
            toEmpty.addAll(used);
        }
        return toEmpty;
    }

    @Override
    public void index(Instant now) throws SQLException {
        new HistoryIndexes(transactions).update(now);
    }

    /** Returns the old partitions that are in use. */
    private List<String> dropOld(List<String> there, Instant before, RetentionDialect.Archiver archiver)
            throws SQLException {
        List<String> used = new ArrayList<>();
        for (String partition : there) {
            if (PartitionRanges.end(partition).isBefore(before) && !drop(partition, archiver)) {
                used.add(partition);
            }
        }
        return used;
    }

    /**
     * No partition begins before what is being settled now: those rows have found their place in the default one, and
     * PostgreSQL refuses them if it is taken from them.
     */
    private void makeAhead(PartitionRanges ranges, ChronoUnit width) throws SQLException {
        Instant soon = ranges.now().plus(SOON);
        Instant until = soon.truncatedTo(width).plus(AHEAD + 1, width);
        List<Range> missing = ranges.missing(soon, until, width);
        if (missing.isEmpty()) {
            return;
        }
        String size = "SELECT pg_relation_size(to_regclass('" + DEFAULT + "'))";
        long bytes =
                transactions.run(sql -> sql.first(row -> row.getLong(1), size).orElseThrow());
        if (bytes < LARGE_DEFAULT_BYTES) {
            for (int i = 0; i < missing.size() && !mayNot; i++) {
                make(missing.get(i), this::attach);
            }
            return;
        }
        // Each scan makes readers of the history wait, so a run has only one.
        Duration scan = Duration.ofSeconds(bytes / BYTES_PER_SECOND);
        boolean pausesRelays = ranges.containing(ranges.now()).isEmpty();
        Optional<Range> next = pausesRelays
                ? firstAfterScan(scan, ranges, width)
                : ranges.missing(soon.plus(scan), until, width).stream().findFirst();
        if (next.isPresent()) {
            make(next.get(), (sql, range) -> attachAfterLongScan(sql, range, pausesRelays));
        }
    }

    /**
     * Relays wait for the scan only while they settle into the default partition, and they should wait once. So the first
     * partition lasts until its successor can be attached, and no other is attached before it has begun.
     */
    private static Optional<Range> firstAfterScan(Duration scan, PartitionRanges ranges, ChronoUnit width) {
        Instant from = ranges.now().plus(SOON).plus(scan);
        Instant until = from.truncatedTo(width).plus(2, width);
        if (!ranges.nextStart(ranges.now()).isAfter(until)) {
            return Optional.empty();
        }
        List<Range> missing = ranges.missing(from, until, width);
        return missing.stream()
                .filter(range -> range.to().isAfter(from.plus(scan).plus(NEXT_RUNS)))
                .findFirst()
                .or(() -> missing.stream().reduce((first, second) -> second));
    }

    private void attach(Sql sql, Range range) throws SQLException {
        create(sql, range);
        sql.execute(attachment(range));
    }

    private void attachAfterLongScan(Sql sql, Range range, boolean pausesRelays) throws SQLException {
        // The scan would fail on such a row, at every run. This query uses an index.
        String rows = "SELECT published_at FROM " + DEFAULT + " WHERE published_at >= ? AND published_at < ?"
                + " ORDER BY published_at LIMIT 1";
        if (sql.exists(rows, range.from(), range.to())) {
            return;
        }
        create(sql, range);
        if (pausesRelays) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-122 outbox_published_default is large. Publishing pauses once, while PostgreSQL scans it to"
                            + " attach the partition {0}. Capture continues, and no action is needed.",
                    names.value(range.name()));
        }
        // A timeout that is meant for the application's queries would cancel the scan at every run.
        sql.execute("SET LOCAL statement_timeout = 0");
        sql.allowing(LONGEST_SCAN, slow -> {
            slow.execute(attachment(range));
            return true;
        });
    }

    private void create(Sql sql, Range range) throws SQLException {
        limitLocks(sql, 100);
        sql.execute("CREATE TABLE " + range.name() + " (LIKE outbox_published INCLUDING ALL)");
        // As the default one has it, for the case that its rows are deleted one by one.
        sql.execute("ALTER TABLE " + range.name() + " REPLICA IDENTITY FULL");
        sql.execute(ContentSamples.exclusion(range.name()));
        grantToReadersOfHistory(sql, range.name());
        giveToOwnerOfHistory(sql, range.name());
    }

    /**
     * A partition inherits no privileges, and pg_dump reads it by its own name. It inherits no row security either, so roles
     * that the history's policies restrict get no grant.
     */
    private static void grantToReadersOfHistory(Sql sql, String table) throws SQLException {
        List<String> readers = sql.strings("SELECT DISTINCT COALESCE(quote_ident(r.rolname), 'PUBLIC')"
                + " FROM pg_class c CROSS JOIN aclexplode(c.relacl) a LEFT JOIN pg_roles r ON r.oid = a.grantee"
                + " WHERE c.oid = to_regclass('outbox_published') AND a.privilege_type = 'SELECT'"
                + " AND (a.grantee = 0 OR r.oid IS NOT NULL) AND (NOT c.relrowsecurity OR r.rolbypassrls)");
        if (!readers.isEmpty()) {
            Sql.verbatim(sql.connection())
                    .execute(sql.translation().apply("GRANT SELECT ON " + table) + " TO " + String.join(", ", readers));
        }
    }

    /** Other applications' relays must be able to index and drop it too. It stays the user's if only that may create tables. */
    private void giveToOwnerOfHistory(Sql sql, String table) throws SQLException {
        String owner = sql.strings(
                        "SELECT CAST(relowner AS regrole) FROM pg_class WHERE oid = to_regclass('outbox_published')")
                .get(0);
        Savepoint before = sql.connection().setSavepoint();
        try {
            Sql.verbatim(sql.connection())
                    .execute(sql.translation().apply("ALTER TABLE " + table) + " OWNER TO " + owner);
        } catch (SQLException e) {
            if (!NO_RIGHT.equals(e.getSQLState())) {
                throw e;
            }
            sql.connection().rollback(before);
        }
    }

    private static String attachment(Range range) {
        return "ALTER TABLE outbox_published ATTACH PARTITION " + range.name() + " FOR VALUES FROM ('" + range.from()
                + "') TO ('" + range.to() + "')";
    }

    private interface Attachment {
        void run(Sql sql, Range range) throws SQLException;
    }

    private void make(Range range, Attachment attachment) throws SQLException {
        String name = range.name();
        try {
            transactions.alone(sql -> {
                attachment.run(sql, range);
                return true;
            });
        } catch (SQLException e) {
            switch (String.valueOf(e.getSQLState())) {
                // An overlap means that another node has just created a partition of another width.
                case LOCK_NOT_FREE, ROWS_IN_DEFAULT, OVERLAP ->
                    LOG.log(System.Logger.Level.DEBUG, "{0} will be created later.", name);
                case MADE_BY_ANOTHER -> LOG.log(System.Logger.Level.DEBUG, "Another node has created {0}.", name);
                case NO_RIGHT -> {
                    mayNot = true;
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "OUTBOX-120 The relay''s database role may not create partitions of outbox_published; old"
                                    + " rows are deleted instead. Make that role the owner of the table: {0}",
                            e.getMessage());
                }
                default -> throw e;
            }
        }
    }

    /** Others wait behind a lock that is waited for, and behind one that a frozen process has. */
    private void limitLocks(Sql sql, int millis) throws SQLException {
        sql.execute("SET LOCAL lock_timeout = " + millis);
        sql.execute("SET LOCAL idle_in_transaction_session_timeout = " + LONGEST_STANDSTILL_MILLIS);
    }

    /**
     * Tried before the archives are given anything, or they would be given the same at every turn while somebody reads
     * the history. That is undone, and its locks with it, as archives may take their time. {@code false} if the partition is
     * in use.
     */
    private boolean drop(String partition, RetentionDialect.Archiver archiver) throws SQLException {
        try {
            transactions.alone(sql -> {
                Savepoint before = sql.connection().setSavepoint();
                drop(sql, partition);
                sql.connection().rollback(before);
                archiver.archive(sql, partition, PartitionRanges.end(partition));
                drop(sql, partition);
                return true;
            });
        } catch (SQLException e) {
            switch (String.valueOf(e.getSQLState())) {
                case LOCK_NOT_FREE -> {
                    LOG.log(System.Logger.Level.DEBUG, "{0} is in use and will be dropped later.", partition);
                    return false;
                }
                case DROPPED_BY_ANOTHER ->
                    LOG.log(System.Logger.Level.DEBUG, "Another node has dropped {0}.", partition);
                case NO_RIGHT ->
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "OUTBOX-121 The relay''s database role may not drop {0}, whose rows are past their"
                                    + " retention. Make that role the owner of the table.",
                            partition);
                default -> throw e;
            }
        }
        return true;
    }

    /** The lock on the parent comes first and is not waited for long: what the relay settles stands behind it. */
    private void drop(Sql sql, String partition) throws SQLException {
        limitLocks(sql, 50);
        sql.execute("LOCK TABLE outbox_published IN ACCESS EXCLUSIVE MODE");
        sql.execute("DROP TABLE " + partition);
    }
}
