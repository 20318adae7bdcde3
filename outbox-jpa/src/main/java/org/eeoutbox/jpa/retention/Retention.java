package org.eeoutbox.jpa.retention;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.retention.RetentionRule.Kind;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.spi.PublishedArchive;

/**
 * Removes rows that are past their retention: on PostgreSQL the history by dropping partitions, everything else in
 * small batches. It deletes only history, audit, inbox and idle counters, so no unpublished event is ever
 * within its reach. Every transaction first takes one row lock, so that one node at a time works; a pool of one
 * connection is enough. It follows the {@link RetentionRules} of all applications that share the tables. Safe for use by several threads.
 */
public final class Retention implements Housekeeping {

    /** Small enough to be gone within milliseconds, large enough to keep up with any relay. */
    private static final int BATCH = 1_000;

    /** How much longer than a batch takes the database is then left alone. */
    private static final int RESTS = 3;

    /** For one table. */
    private static final long LONGEST_RUN_NANOS = 30_000_000_000L;

    /** A row is committed within this time of its published_at. */
    private static final Duration SETTLED = Duration.ofMinutes(5);

    private final MutexRunner transactions;
    private final Schema schema;
    private final Registration registration;
    private final Application application;
    private final LongSupplier nanoClock;
    private final Optional<CounterExpiry> counters;
    private RetentionDialect.HistoryTables history;
    private volatile BooleanSupplier stopping = () -> false;

    /**
     * A retention that follows the rules of other applications, but records none of its own.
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
        this(
                dataSource,
                schema,
                new Registration(new Application("", Set.of(), periods, archives, "", true), Optional.empty(), schema),
                nanoClock);
    }

    /** The retention of an application; the data source is the relay's. */
    public Retention(DataSource dataSource, Schema schema, Registration registration, LongSupplier nanoClock) {
        this.transactions = new MutexRunner(dataSource, schema, Mutex.RETENTION);
        this.schema = schema;
        this.registration = registration;
        this.application = registration.application();
        this.nanoClock = nanoClock;
        RetentionPeriods periods = application.periods();
        this.counters = periods.counters().map(period -> new CounterExpiry(schema, period, nanoClock));
    }

    @Override
    public void run() {
        List<SQLException> failures = new ArrayList<>();
        attempt(failures, () -> clean(renewedRules(), failures));
        raise(failures);
    }

    /** History waits for this application's archive, so that is served even here, unless a relay's node does it. */
    @Override
    public void renew() {
        registration.renew();
        List<SQLException> failures = new ArrayList<>();
        if (application.hasArchive()) {
            attempt(failures, () -> {
                RetentionRules rules = rules();
                if (rules.archiveOf(application.name())
                        .filter(rules::isReplaced)
                        .isEmpty()) {
                    cleanHistory(rules);
                }
            });
        }
        raise(failures);
    }

    @Override
    public void stopWhen(BooleanSupplier stopping) {
        this.stopping = stopping;
    }

    private RetentionRules rules() throws SQLException {
        return transactions.read(RetentionRules::read).with(application);
    }

    private RetentionRules renewedRules() throws SQLException {
        RetentionRules recorded;
        try {
            recorded = transactions.read(RetentionRules::read);
        } catch (SQLException | RuntimeException e) {
            // The application's data source may work where the relay's does not.
            registration.renew();
            throw e;
        }
        if (registration.isUpToDate(recorded)) {
            return recorded.with(application);
        }
        registration.renew();
        return rules();
    }

    private void clean(RetentionRules rules, List<SQLException> failures) {
        registration.report(rules);
        Duration inbox = rules.longest(Kind.INBOX);
        Instant audit = rules.now().minus(rules.longest(Kind.AUDIT));
        Instant processed = rules.now().minus(inbox);
        // Later than the keys of the same day, without which a late duplicate could not be told from an inversion.
        long sequenceDays = inbox.toDays() + 1;
        OldRows old = OldRows.find(transactions, audit, processed, sequenceDays);
        if (old.audit()) {
            attempt(failures, () -> clean("outbox_audit", "at", audit, (sql, table, until) -> {}));
        }
        if (old.inbox()) {
            attempt(failures, () -> clean("outbox_inbox", "processed_at", processed, (sql, table, until) -> {}));
        }
        if (old.sequences()) {
            attempt(failures, () -> forgetSequences(sequenceDays));
        }
        attempt(failures, () -> cleanHistory(rules));
        counters.ifPresent(expiry -> attempt(failures, () -> inBatches(sql -> expiry.step(sql, rules))));
        try {
            if (!stopping.getAsBoolean()) {
                history().index(rules.now());
            }
        } catch (SQLException e) {
            raise(failures);
            throw new OutboxStoreException(
                    "The outbox could not index the history" + SqlErrors.describe(e)
                            + " Look-ups may be slow, but old rows are still removed. Retrying in a minute.",
                    e);
        }
    }

    private static void raise(List<SQLException> failures) {
        if (!failures.isEmpty()) {
            SQLException first = failures.get(0);
            throw new OutboxStoreException(
                    "The outbox could not remove old rows" + SqlErrors.describe(first) + " Retrying in a minute.",
                    first);
        }
    }

    /** What is wrong with one table keeps no other from being cleaned. */
    private void attempt(List<SQLException> failures, Step step) {
        if (stopping.getAsBoolean()) {
            return;
        }
        try {
            step.run();
        } catch (SQLException e) {
            failures.add(e);
        }
    }

    private interface Step {
        void run() throws SQLException;
    }

    private void cleanHistory(RetentionRules rules) throws SQLException {
        Archiving archiving = new Archiving(application, archiveAhead(rules), stopping);
        Instant before = rules.historyCutoff(application.name());
        for (String table : history().rotate(rules.longest(Kind.HISTORY), before, archiving::archive)) {
            if (OldRows.inHistory(transactions, table, before)) {
                clean(table, "published_at", before, archiving::archive);
            }
        }
    }

    /**
     * Where several applications archive, each takes its rows first and records how far it has come; whichever is last
     * removes them. Returns the rules with that progress.
     */
    private RetentionRules archiveAhead(RetentionRules rules) throws SQLException {
        Optional<RetentionRule> own = rules.archiveOf(application.name());
        if (own.isEmpty() || rules.otherArchives(application.name()).isEmpty()) {
            return rules;
        }
        Duration period = Collections.max(List.of(application.periods().published(), SETTLED));
        Instant until = rules.now().minus(period).truncatedTo(ChronoUnit.MILLIS);
        Optional<Boolean> done = transactions.alone(sql -> {
            new Archiving(application, RetentionRules.read(sql).with(application), stopping)
                    .archive(sql, "outbox_published", until);
            return true;
        });
        if (done.isPresent()) {
            registration.archived(own.get(), until);
        }
        return rules();
    }

    private synchronized RetentionDialect.HistoryTables history() {
        if (history == null) {
            history = schema.dialect().history(transactions, schema.names());
        }
        return history;
    }

    private void clean(String table, String column, Instant before, RetentionDialect.Archiver archiver)
            throws SQLException {
        inBatches(sql -> cleanBatch(sql, table, column, before, archiver));
    }

    private void forgetSequences(long days) throws SQLException {
        inBatches(sql -> schema.dialect().forgetSequences(sql, days, BATCH) == BATCH);
    }

    /**
     * Works until a batch says that nothing is left, or it is the next table's turn. Old rows are in no hurry: the database
     * is left to the relay and the application for most of the time.
     */
    private void inBatches(Sql.Work<Boolean> batch) throws SQLException {
        long until = nanoClock.getAsLong() + LONGEST_RUN_NANOS;
        boolean more = true;
        while (more && !stopping.getAsBoolean() && nanoClock.getAsLong() - until < 0) {
            long begin = nanoClock.getAsLong();
            more = transactions.alone(batch).orElse(false);
            if (more && !stopping.getAsBoolean()) {
                LockSupport.parkNanos(RESTS * (nanoClock.getAsLong() - begin));
            }
        }
    }

    /** Removes the oldest rows, all up to one point in time; {@code true} if more are left. */
    private static boolean cleanBatch(
            Sql sql, String table, String column, Instant before, RetentionDialect.Archiver archiver)
            throws SQLException {
        String oldest = "SELECT " + column + " FROM " + table + " WHERE " + column + " < ? ORDER BY " + column
                + sql.syntax().limit(BATCH);
        List<Instant> times = sql.list(row -> sql.instant(row, 1), oldest, before);
        if (times.isEmpty()) {
            return false;
        }
        Instant last = times.get(times.size() - 1);
        archiver.archive(sql, table, last);
        sql.update("DELETE FROM " + table + " WHERE " + column + " <= ?", last);
        return times.size() == BATCH;
    }
}
