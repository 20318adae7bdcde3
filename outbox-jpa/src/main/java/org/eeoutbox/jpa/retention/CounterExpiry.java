package org.eeoutbox.jpa.retention;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Deletes idle rows of outbox_aggregate, and what they leave in outbox_blocked. Thread-safe.
 *
 * <p>A pass walks the primary key and marks each counter with its value and the time. A later pass deletes those that
 * have kept that value for the whole period. Capture thus writes no timestamp and maintains no other index.
 *
 * <p>Only counters at or below {@link SequenceFloor#START} are marked. By the time one is deleted, even a transaction
 * with an old snapshot reads that floor, so a returning aggregate continues above its last sequence.
 *
 * <p>Once the floor is raised, every new aggregate starts above 10^15, since relays recognize no lower floor. The expiry
 * therefore starts late, and leaves new, small tables alone.
 */
@NullMarked
final class CounterExpiry {

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");
    private static final Duration NOTICE = Duration.ofDays(14);

    /** Small, because capture waits for the counters that a step has locked. */
    private static final int PAGE = 100;

    /** About 25 MB. */
    private static final int MANY_COUNTERS = 100_000;

    private static final int PASSES_PER_PERIOD = 4;
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);
    private static final String KEY = "channel, aggregatetype, aggregateid";

    private record Counter(
            String channel,
            String type,
            String id,
            long sequence,
            boolean marked,
            @Nullable Instant idleSince) {

        static Counter of(Sql sql, ResultSet row) throws SQLException {
            long sequence = row.getLong("last_sequence");
            return new Counter(
                    row.getString("channel"),
                    row.getString("aggregatetype"),
                    row.getString("aggregateid"),
                    sequence,
                    row.getLong("idle_sequence") == sequence,
                    sql.instant(row, "idle_since"));
        }
    }

    private final Schema schema;
    private final Duration period;
    private final LongSupplier nanoClock;
    private @Nullable Counter last;
    private boolean floorRaised;
    private boolean warned;
    private long nextPass;

    CounterExpiry(Schema schema, Duration period, LongSupplier nanoClock) {
        this.schema = schema;
        this.period = period;
        this.nanoClock = nanoClock;
        this.nextPass = nanoClock.getAsLong();
    }

    /** Does one transaction's work, and returns whether more is due. */
    synchronized boolean step(Sql sql, RetentionRules rules) throws SQLException {
        if (nanoClock.getAsLong() - nextPass < 0) {
            return false;
        }
        if (hasStarted(sql, rules) && (visitCounters(sql, rules) || deleteSkipMarkers(sql))) {
            return true;
        }
        last = null;
        floorRaised = false;
        nextPass = nanoClock.getAsLong()
                + Math.min(period.dividedBy(PASSES_PER_PERIOD).toNanos(), LONGEST_PAUSE.toNanos());
        return false;
    }

    /** Whether a late start is over. Another application's sequences stay small for as long as it keeps its counters. */
    private boolean hasStarted(Sql sql, RetentionRules rules) throws SQLException {
        if (!SequenceFloor.START.exists(sql)) {
            return false;
        }
        if (SequenceFloor.START.read(sql) > 0) {
            return true;
        }
        if (!rules.keepingCounters().isEmpty()) {
            return false;
        }
        String old = "SELECT 1 FROM outbox_schema WHERE version > 0 AND applied_at < ?";
        String count = "SELECT COUNT(*) FROM (SELECT channel FROM outbox_aggregate"
                + sql.syntax().limit(MANY_COUNTERS) + ") c";
        int counters = sql.list(row -> row.getInt(1), count).get(0);
        if (counters == MANY_COUNTERS || sql.exists(old, rules.now().minus(period))) {
            return true;
        }
        if (!warned
                && (counters > MANY_COUNTERS / 2
                        || sql.exists(old, rules.now().minus(period).plus(NOTICE)))) {
            warned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-137 Idle sequence counters begin to expire within two weeks, or at 100,000 aggregates. New aggregates then"
                            + " start above 10^15. Check that all consumers store sequences in 64 bits, or set outbox.aggregate.retention=off.");
        }
        return false;
    }

    private boolean visitCounters(Sql sql, RetentionRules rules) throws SQLException {
        List<Counter> page = nextPage(sql);
        long floor = SequenceFloor.START.read(sql);
        long highest = page.stream().mapToLong(Counter::sequence).max().orElse(0);
        // Once a pass, so that the floor stays behind the clock, and without counter locks, which could deadlock.
        if (highest > floor && !floorRaised) {
            SequenceFloor.raiseStart(sql, highest);
            if (floor == 0) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "OUTBOX-138 Idle sequence counters expire from now on, so new aggregates start above 10^15.");
            }
            floorRaised = true;
            return true;
        }
        for (Counter counter : page) {
            Instant since = counter.idleSince();
            boolean expired = since != null && rules.isCounterExpired(counter.channel(), since, period);
            if (counter.sequence() <= floor && (!counter.marked() || expired)) {
                markOrDelete(sql, counter);
            }
        }
        if (page.isEmpty()) {
            return false;
        }
        last = page.get(page.size() - 1);
        return true;
    }

    private List<Counter> nextPage(Sql sql) throws SQLException {
        Syntax syntax = sql.syntax();
        Fragment after = last == null
                ? Fragment.of(syntax.asCondition(syntax.literal(true)))
                : schema.dialect().countersAfter(last.channel(), last.type(), last.id());
        String query = "SELECT " + KEY + ", last_sequence, idle_sequence, idle_since FROM outbox_aggregate";
        return sql.list(
                row -> Counter.of(sql, row),
                Fragment.of(query).where(after).append(" ORDER BY " + KEY + syntax.limit(PAGE)));
    }

    /** Never waits for a counter: a locked one is in use, and waiting could deadlock with the application. */
    private static void markOrDelete(Sql sql, Counter counter) throws SQLException {
        Fragment unchanged = AggregateClause.of(counter.channel(), counter.type(), counter.id())
                .and("last_sequence = ?", counter.sequence());
        if (sql.exists(
                sql.syntax().selectSkipLocked("outbox_aggregate WHERE " + unchanged.text()), unchanged.parameters())) {
            String change = counter.marked()
                    ? "DELETE FROM outbox_aggregate"
                    : "UPDATE outbox_aggregate SET idle_sequence = last_sequence, idle_since = CURRENT_TIMESTAMP";
            sql.update(Fragment.of(change).where(unchanged));
        }
    }

    /**
     * A skipped event's row serves only the next sequence, which can no longer come. A copy in a relay's cache is
     * equally unused, so this needs no shard lock.
     */
    private static boolean deleteSkipMarkers(Sql sql) throws SQLException {
        String skipped = "held = " + sql.syntax().literal(false);
        String query = "SELECT " + KEY + ", sequence FROM outbox_blocked b WHERE " + skipped
                + noRowIn("outbox_aggregate") + noRowIn("outbox_waiting") + noRowIn("outbox_event")
                + sql.syntax().limit(PAGE);
        List<Fragment> markers = sql.list(
                row -> AggregateClause.of(
                                row.getString("channel"), row.getString("aggregatetype"), row.getString("aggregateid"))
                        .and("sequence = ?", row.getLong("sequence")),
                query);
        for (Fragment marker : markers) {
            sql.update(Fragment.of("DELETE FROM outbox_blocked").where(marker).and(skipped));
        }
        return markers.size() == PAGE;
    }

    private static String noRowIn(String table) {
        return " AND NOT EXISTS (SELECT 1 FROM " + table + " o WHERE o.channel = b.channel"
                + " AND o.aggregatetype = b.aggregatetype AND o.aggregateid = b.aggregateid)";
    }
}
