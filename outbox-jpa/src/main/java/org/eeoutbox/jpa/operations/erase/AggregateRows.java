package org.eeoutbox.jpa.operations.erase;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.HistoryLookUp;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.state.AggregateGroup;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.Nullable;

/** The statements that find and erase one aggregate's rows. Those that erase return the number of rows. */
final class AggregateRows {

    /** Rows per table and transaction. */
    static final int STEP = 1_000;

    static final String HISTORY = "outbox_published";
    static final String COUNTER = "outbox_aggregate";
    static final String INBOX = "outbox_inbox_sequence";
    static final String AUDIT = "outbox_audit";
    static final String ERASED = "[erased]";

    static final List<String> SHARDED = Stream.concat(UnpublishedEvents.TABLES.stream(), Stream.of("outbox_blocked"))
            .toList();

    /** History comes after the tables that feed it, so that reading them in turn misses no event. */
    static final List<String> TABLES = Stream.concat(SHARDED.stream(), Stream.of(HISTORY, COUNTER, INBOX, AUDIT))
            .toList();

    /** The inbox does not record the channel. */
    private static final String ANY_CHANNEL = " WHERE " + AggregateClause.TYPE_AND_ID;

    private static final String KEY = ANY_CHANNEL + " AND channel = ?";

    /** For rows that take a statement each. */
    static final int SMALL_STEP = 100;

    private static final int COUNTER_TIMEOUT_SECONDS = 30;

    private final AggregateKey aggregate;
    private final Pattern mention;

    AggregateRows(AggregateKey aggregate) {
        this(aggregate, aggregate.id());
    }

    /** {@code plainId} lacks the tenant, if the aggregate has one. */
    AggregateRows(AggregateKey aggregate, String plainId) {
        this.aggregate = aggregate;
        this.mention = Pattern.compile(
                "(?<!\\p{Alnum})(?:" + Pattern.quote(aggregate.id()) + "|" + Pattern.quote(plainId) + ")(?!\\p{Alnum})",
                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    AggregateKey aggregate() {
        return aggregate;
    }

    /** Replaces the id where it is a word of its own. */
    String redact(String text) {
        return mention.matcher(text).replaceAll(ERASED);
    }

    long count(Sql sql, String table) throws SQLException {
        boolean inbox = table.equals(INBOX);
        Object[] parameters = inbox ? new Object[] {aggregate.type(), aggregate.id()} : key();
        String query = "SELECT COUNT(*) FROM " + table + (inbox ? ANY_CHANNEL : KEY);
        return HistoryLookUp.runIf(
                        table.equals(HISTORY), sql, lookUp -> lookUp.first(row -> row.getLong(1), query, parameters))
                .orElseThrow();
    }

    /** Whether the type has a counter on the channel, or the aggregate has or had events. Unordered ones have no counter. */
    boolean isKnown(Sql sql) throws SQLException {
        String first = sql.syntax().limit(1);
        if (sql.exists(
                "SELECT 1 FROM " + COUNTER + " WHERE channel = ? AND aggregatetype = ?" + first,
                aggregate.channel(),
                aggregate.type())) {
            return true;
        }
        for (String table : UnpublishedEvents.TABLES) {
            if (sql.exists("SELECT 1 FROM " + table + KEY + first, key())) {
                return true;
            }
        }
        return HistoryLookUp.run(sql, lookUp -> lookUp.exists("SELECT 1 FROM " + HISTORY + KEY + first, key()))
                || sql.exists(
                        "SELECT 1 FROM " + AUDIT + KEY + " AND (event_id IS NOT NULL OR action = 'replay')" + first,
                        key());
    }

    /** The channels on which the type and id have a counter, unpublished events, a block, or rows in the given tables of history. */
    Set<String> channels(Sql sql, List<String> history) throws SQLException {
        Fragment ofAggregate = AggregateClause.of(aggregate.type(), aggregate.id());
        // One statement, because events move between the tables.
        List<Fragment> selects = SHARDED.stream()
                .map(table -> Fragment.of("SELECT channel FROM " + table).where(ofAggregate))
                .toList();
        Set<String> found = new TreeSet<>(sql.strings(Fragment.join(" UNION ", selects)));
        for (String table : history) {
            Fragment select =
                    Fragment.of("SELECT DISTINCT channel FROM " + table).where(ofAggregate);
            found.addAll(HistoryLookUp.runIf(table.equals(HISTORY), sql, lookUp -> lookUp.strings(select)));
        }
        // The counters' key begins with the channel.
        Fragment ofAnyChannel = Fragment.in("channel", Scans.distinct(sql, COUNTER, "channel"));
        found.addAll(sql.strings(Fragment.of("SELECT channel FROM " + COUNTER).where(ofAggregate.and(ofAnyChannel))));
        return found;
    }

    /** The shards with unpublished events or a block. */
    List<Integer> shards(Sql sql) throws SQLException {
        return sql.list(row -> row.getInt("shard"), inShards("shard", AggregateGroup.of(aggregate)));
    }

    /** The ids of those aggregates of a group that have unpublished events or a block. */
    static List<String> unfinished(Sql sql, AggregateGroup group) throws SQLException {
        return sql.strings(inShards("aggregateid", group));
    }

    /** One statement, because events move between the tables. */
    private static Fragment inShards(String column, AggregateGroup group) {
        return Fragment.join(
                " UNION ",
                SHARDED.stream()
                        .map(table -> Fragment.of("SELECT DISTINCT " + column + " FROM " + table)
                                .where(group.condition()))
                        .toList());
    }

    long lastSequence(Sql sql) throws SQLException {
        return sql.first(row -> row.getLong(1), "SELECT last_sequence FROM " + COUNTER + KEY, key())
                .orElse(0L);
    }

    /**
     * Waits for a transaction that is firing for the aggregate, and keeps the counter if that advances it. After reading
     * {@code last}, the caller must check that the aggregate is not {@linkplain #unfinished unfinished}, since a new counter
     * would number events below those that are left.
     */
    int eraseCounter(Sql sql, long last) throws SQLException {
        return sql.withTimeout(COUNTER_TIMEOUT_SECONDS)
                .update("DELETE FROM " + COUNTER + KEY + " AND last_sequence = ?", key(last));
    }

    /** Erases a step's rows from the history, or from the detached one. */
    int eraseHistory(Session session, String table, Instant until) throws SQLException {
        boolean attached = table.equals(HISTORY);
        if (attached) {
            // A replay must not copy rows while they are deleted. The final count finds earlier copies.
            session.lockAgainstOperators(aggregate.channel());
        }
        return HistoryLookUp.runIf(attached, session.sql(), lookUp -> deletePage(lookUp, table, until));
    }

    /** The range of times serves tables that have no index by aggregate. */
    private int deletePage(Sql sql, String table, Instant until) throws SQLException {
        record Published(long position, Instant at) {}
        List<Published> page = sql.list(
                row -> new Published(row.getLong("position"), requireNonNull(sql.instant(row, "published_at"))),
                "SELECT position, published_at FROM " + table + KEY + " AND published_at <= ? ORDER BY position"
                        + sql.syntax().limit(STEP),
                key(until));
        if (page.isEmpty()) {
            return 0;
        }
        List<Instant> times = page.stream().map(Published::at).toList();
        return sql.update(
                "DELETE FROM " + table + KEY + " AND position BETWEEN ? AND ? AND published_at BETWEEN ? AND ?",
                key(
                        page.get(0).position(),
                        page.get(page.size() - 1).position(),
                        Collections.min(times),
                        Collections.max(times)));
    }

    /** Deletes by primary key: on InnoDB, a scanning DELETE would wait for every consumer's transaction. */
    int eraseInbox(Sql sql) throws SQLException {
        List<Object[]> keys = sql.list(
                row -> new Object[] {
                    aggregate.type(), aggregate.id(), row.getString("consumer"), row.getString("source")
                },
                "SELECT consumer, source FROM " + INBOX + ANY_CHANNEL
                        + sql.syntax().limit(SMALL_STEP),
                aggregate.type(),
                aggregate.id());
        int deleted = 0;
        for (Object[] key : keys) {
            deleted += sql.update("DELETE FROM " + INBOX + ANY_CHANNEL + " AND consumer = ? AND source = ?", key);
        }
        return deleted;
    }

    /** Who did what and when stays. */
    int redactAudit(Sql sql) throws SQLException {
        record Entry(UUID id, String reason, @Nullable String detail) {}
        List<Entry> entries = sql.list(
                row -> new Entry(sql.uuid(row, "id"), row.getString("reason"), row.getString("detail")),
                "SELECT id, reason, detail FROM " + AUDIT + KEY + " AND aggregateid <> ?"
                        + sql.syntax().limit(SMALL_STEP),
                key(ERASED));
        int redacted = 0;
        for (Entry entry : entries) {
            String detail = entry.detail();
            redacted += sql.update(
                    "UPDATE " + AUDIT + " SET aggregateid = ?, reason = ?, detail = ? WHERE id = ?",
                    ERASED,
                    redact(entry.reason()),
                    detail == null ? null : redact(detail),
                    entry.id());
        }
        return redacted;
    }

    private Object[] key(Object... more) {
        return Stream.concat(Stream.of(aggregate.type(), aggregate.id(), aggregate.channel()), Stream.of(more))
                .toArray();
    }
}
