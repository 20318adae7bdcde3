package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * The partitions of outbox_published on PostgreSQL: some hours, or days of a long retention, ahead of time, and none that
 * is past its retention. A role that may not create tables leaves everything in the default partition, where the batches
 * clean up.
 */
final class Partitions implements RetentionDialect.HistoryTables {

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");

    private static final String DEFAULT = "outbox_published_default";
    private static final String STEM = "outbox_published_p";
    private static final Duration LONGEST_HOURLY = Duration.ofDays(2);
    private static final int AHEAD = 3;
    private static final int LONGEST_STANDSTILL_MILLIS = 2_000;

    /** After so many turns in a row, about an hour, a partition that is always in use is emptied row by row. */
    private static final int PATIENCE = 60;

    /** A partition is attached after a look through the default one, under a lock that settlements into it wait for. */
    private static final long LARGEST_DEFAULT_TO_SCAN = 256L << 20;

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
    private volatile boolean told;

    private record Sight(OffsetDateTime now, List<String> there) {}

    Partitions(RetentionDialect.Runner transactions, Names names) {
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
        Optional<Sight> sight =
                Optional.of(transactions.read(sql -> new Sight(sql.now().atOffset(ZoneOffset.UTC), partitions(sql))));
        List<String> toEmpty = new ArrayList<>(List.of(DEFAULT));
        if (sight.isPresent() && !retention.isZero() && !mayNot) {
            ChronoUnit width = retention.compareTo(LONGEST_HOURLY) <= 0 ? ChronoUnit.HOURS : ChronoUnit.DAYS;
            makeAhead(sight.get().now(), sight.get().there(), width);
        }
        List<String> used = sight.isPresent() ? dropOld(sight.get().there(), before, archiver) : List.of();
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
            if (end(partition).toInstant().isBefore(before) && !drop(partition, archiver)) {
                used.add(partition);
            }
        }
        return used;
    }

    /**
     * No partition begins before what is being settled now: those rows have found their place in the default one, and
     * PostgreSQL refuses them if it is taken from them.
     */
    private void makeAhead(OffsetDateTime now, List<String> there, ChronoUnit width) throws SQLException {
        OffsetDateTime soon = now.plus(SOON);
        OffsetDateTime first = soon.truncatedTo(width);
        for (int i = 0; i <= AHEAD && !mayNot; i++) {
            OffsetDateTime start = first.plus(i, width);
            if (there.stream()
                    .noneMatch(partition ->
                            !start(partition).isAfter(start) && end(partition).isAfter(start))) {
                make(start, start.isBefore(soon) ? soon : start, width);
            }
        }
    }

    private void make(OffsetDateTime period, OffsetDateTime from, ChronoUnit width) throws SQLException {
        String name = STEM + text(period, width);
        OffsetDateTime end = period.plus(1, width);
        try {
            transactions.alone(sql -> {
                if (defaultIsSmall(sql)) {
                    limitLocks(sql, 100);
                    sql.execute("CREATE TABLE " + name + " (LIKE outbox_published INCLUDING ALL)");
                    // As the default one has it, for the case that its rows are deleted one by one.
                    sql.execute("ALTER TABLE " + name + " REPLICA IDENTITY FULL");
                    sql.execute("ALTER TABLE outbox_published ATTACH PARTITION " + name + " FOR VALUES FROM ('" + from
                            + "') TO ('" + end + "')");
                }
                return true;
            });
        } catch (SQLException e) {
            switch (String.valueOf(e.getSQLState())) {
                // The last is one that begins within a partition of another width.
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

    private boolean defaultIsSmall(Sql sql) throws SQLException {
        boolean small = sql.exists(
                "SELECT 1 WHERE pg_relation_size(to_regclass('" + DEFAULT + "')) < " + LARGEST_DEFAULT_TO_SCAN);
        if (!small && !told) {
            told = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-122 outbox_published_default is too large to add partitions; old rows are"
                            + " deleted one by one. Replace it (docs/operations/README.md).");
        }
        return small;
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
                archiver.archive(sql, partition, end(partition).toInstant());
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

    /** The partitions that were made here, in the scripts' names. */
    private List<String> partitions(Sql sql) throws SQLException {
        String stem = names.value(STEM);
        String query = "SELECT c.relname FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid"
                + " WHERE i.inhparent = to_regclass('outbox_published') ORDER BY c.relname";
        return sql.strings(query).stream()
                .filter(name -> name.matches(Pattern.quote(stem) + "(\\d{8}|\\d{10})"))
                .map(name -> STEM + name.substring(stem.length()))
                .toList();
    }

    private static String text(OffsetDateTime start, ChronoUnit width) {
        String day = String.format(
                Locale.ROOT, "%04d%02d%02d", start.getYear(), start.getMonthValue(), start.getDayOfMonth());
        return width == ChronoUnit.HOURS ? day + String.format(Locale.ROOT, "%02d", start.getHour()) : day;
    }

    private static OffsetDateTime start(String partition) {
        String digits = partition.substring(STEM.length());
        return OffsetDateTime.of(
                Integer.parseInt(digits.substring(0, 4)),
                Integer.parseInt(digits.substring(4, 6)),
                Integer.parseInt(digits.substring(6, 8)),
                digits.length() == 10 ? Integer.parseInt(digits.substring(8)) : 0,
                0,
                0,
                0,
                ZoneOffset.UTC);
    }

    private static OffsetDateTime end(String partition) {
        boolean hourly = partition.length() == STEM.length() + 10;
        return hourly ? start(partition).plusHours(1) : start(partition).plusDays(1);
    }
}
