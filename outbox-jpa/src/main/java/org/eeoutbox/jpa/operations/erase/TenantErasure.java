package org.eeoutbox.jpa.operations.erase;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.eeoutbox.jpa.operations.erase.AggregateRows.AUDIT;
import static org.eeoutbox.jpa.operations.erase.AggregateRows.COUNTER;
import static org.eeoutbox.jpa.operations.erase.AggregateRows.INBOX;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.dialect.InboxDialect.SequenceKey;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.jpa.store.state.AggregateGroup;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;

/**
 * A tenant in one store. Its aggregates are found table by table, and erased with the same statements and locks as a single
 * one. No index serves that search, so it only reads, and rows are then deleted by their keys in short transactions. No index
 * finds an aggregate's pending events either, so small aggregates share the statements that read those.
 */
final class TenantErasure implements ErasureScope {

    static final String NOTHING_FOUND = "No table has rows of this tenant. Check its name and its store.";

    /** The keys that one scan of a table returns. */
    static final int PAGE = 5_000;

    private static final String KEY = "e.channel, e.aggregatetype, e.aggregateid";

    /** The inbox's table also holds retention rules, and markers that must last as long as the inbox's keys. */
    private static final String IS_POSITION = " AND e.consumer <> '' AND e.source NOT LIKE 'keyed by %'";

    /** Erases some rows of one key, and returns their number. */
    private interface KeyWork<K> {
        int erase(Session session, K key) throws SQLException;
    }

    private record Counter(AggregateRows rows, long last) {}

    private final ErasureSteps steps;
    private final String tenant;
    private final List<String> histories;
    private boolean unknown;

    TenantErasure(ErasureSteps steps, String tenant) {
        this.steps = steps;
        this.tenant = tenant;
        this.histories = steps.history().tables();
    }

    /** Whether the plan has found no rows of the tenant. */
    boolean isUnknown() {
        return unknown;
    }

    @Override
    public Plan plan() {
        Map<String, Long> found = count();
        List<UUID> ofOthers = strays(Stream.concat(UnpublishedEvents.TABLES.stream(), histories.stream()), false);
        if (!ofOthers.isEmpty()) {
            return Plan.rejection(
                    "Nothing was erased, because other tenants' events were parked under IDs that begin with this"
                            + " tenant's name: " + StrayCopies.list(ofOthers) + ". Repair or discard what is ahead of"
                            + " them, erase each (--event) when it has been delivered, and then erase the tenant again.",
                    found);
        }
        List<UUID> stuck = strays(UnpublishedEvents.TABLES.stream(), true);
        Optional<String> gap = steps.history().gap();
        if (gap.isPresent()) {
            return Plan.of(/* complete= */ false, gap.get(), found);
        }
        if (!stuck.isEmpty()) {
            return Plan.of(
                    /* complete= */ false,
                    "The erasure is incomplete: events of this tenant are parked behind one without a tenant: "
                            + StrayCopies.list(stuck)
                            + ". Repair or discard what is ahead of them, and erase the tenant again.",
                    found);
        }
        unknown = found.isEmpty();
        if (unknown) {
            return Plan.rejection(NOTHING_FOUND, found);
        }
        String restart = steps.isFloorInUse() || !found.containsKey(COUNTER)
                ? ""
                : " If its name is used again, its sequences restart at 1, so erase it in its consumers' databases too.";
        return Plan.of(/* complete= */ true, "The tenant is erased." + restart, found);
    }

    @Override
    public void erase() {
        eraseUnpublished();
        eraseCounters(steps.isFloorInUse());
        histories.forEach(this::eraseHistory);
        eraseInboxSequences();
        pages(
                select(KEY, AUDIT),
                1,
                this::aggregate,
                page -> each(AUDIT, page, (session, rows) -> rows.redactAudit(session.sql())));
    }

    @Override
    public Optional<String> remainder() {
        return count().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The erasure is incomplete: the tenant got new rows meanwhile. Stop its work, and erase it again.");
    }

    @Override
    public String mayBeBlocked() {
        return "some of the tenant's aggregates";
    }

    /** One statement finds them, because events move between the tables. */
    private void eraseUnpublished() {
        record InShard(int shard, CountedAggregate aggregate) {}
        String columns = KEY + ", e.shard";
        String rows = AggregateRows.SHARDED.stream()
                .map(table -> "SELECT " + columns + rowsIn(table))
                .collect(joining(" UNION ALL "));
        pages(
                "SELECT " + columns + ", COUNT(*) AS total FROM (" + rows + ") e GROUP BY " + columns,
                AggregateRows.SHARDED.size(),
                row -> new InShard(row.getInt("shard"), new CountedAggregate(key(row), row.getLong("total"))),
                page -> page.stream()
                        .collect(groupingBy(InShard::shard, TreeMap::new, mapping(InShard::aggregate, toList())))
                        .forEach(this::eraseUnpublished));
    }

    private void eraseUnpublished(int shard, List<CountedAggregate> aggregates) {
        for (AggregateGroup group : CountedAggregate.group(aggregates)) {
            steps.eraseUnpublished(group, shard, /* includeEvents= */ true);
        }
    }

    private void eraseCounters(boolean floorInUse) {
        pages(
                "SELECT " + KEY + ", e.last_sequence" + rowsIn(COUNTER),
                1,
                row -> new Counter(aggregate(row), row.getLong("last_sequence")),
                page -> {
                    if (floorInUse) {
                        page.stream().mapToLong(Counter::last).max().ifPresent(steps::raiseFloor);
                    }
                    each(
                            COUNTER,
                            finished(page),
                            (session, each) -> each.rows().eraseCounter(session.sql(), each.last()));
                });
    }

    /** Leaves out the counters of aggregates that have unpublished events or a block. */
    private List<Counter> finished(List<Counter> counters) {
        Set<AggregateKey> unfinished = new HashSet<>();
        for (AggregateGroup group : CountedAggregate.group(counters.stream()
                .map(counter -> new CountedAggregate(counter.rows().aggregate(), 1))
                .toList())) {
            for (String id : steps.run(session -> AggregateRows.unfinished(session.sql(), group))) {
                unfinished.add(new AggregateKey(group.channel(), group.type(), id));
            }
        }
        return counters.stream()
                .filter(counter -> !unfinished.contains(counter.rows().aggregate()))
                .toList();
    }

    /** Takes one aggregate at a time, since PostgreSQL would not use its B-trees for a list of ids. */
    private void eraseHistory(String table) {
        Instant now = steps.run(session -> session.sql().now());
        KeyWork<AggregateRows> work = (session, rows) -> rows.eraseHistory(session, table, now);
        // A transaction locks one channel only, so that it cannot deadlock with another operator's.
        pages(
                select(KEY, table),
                1,
                this::aggregate,
                page -> page.stream()
                        .collect(groupingBy(rows -> rows.aggregate().channel()))
                        .values()
                        .forEach(ofChannel -> each(table, ofChannel, work)));
        each(table, strays(Stream.of(table), true), (session, id) -> EventEraser.delete(session.sql(), table, id));
    }

    private void eraseInboxSequences() {
        pages(
                "SELECT " + SequenceKey.COLUMNS + rowsIn(INBOX),
                1,
                row -> new SequenceKey(
                        row.getString("consumer"),
                        row.getString("source"),
                        row.getString("aggregatetype"),
                        row.getString("aggregateid")),
                page -> each(
                        INBOX,
                        page,
                        (session, key) ->
                                session.sql().update("DELETE FROM " + INBOX + SequenceKey.WHERE, key.parameters())));
    }

    /**
     * Repeats a query while it returns a full page and the action erases something.
     *
     * @param tables the number of tables in the query, each of which has one parameter for the tenant
     */
    private <K> void pages(String query, int tables, Sql.Mapper<K> mapper, Consumer<List<K>> action) {
        Object[] parameters =
                Collections.nCopies(tables, TenantRows.idsOf(tenant)).toArray();
        List<K> page;
        Map<String, Long> before;
        do {
            before = steps.erased();
            page = steps.run(session ->
                    session.sql().list(mapper, query + session.sql().syntax().limit(PAGE), parameters));
            action.accept(page);
        } while (page.size() == PAGE && !steps.erased().equals(before));
    }

    /** Takes several keys per transaction. A key with many rows is taken again, until the work finds few. */
    private <K> void each(String table, List<K> keys, KeyWork<K> work) {
        record Progress(int next, int rows) {}
        int next = 0;
        while (next < keys.size()) {
            int first = next;
            int end = Math.min(keys.size(), first + AggregateRows.SMALL_STEP);
            Progress progress = steps.run(session -> {
                int index = first;
                int rows = 0;
                while (index < end && rows < AggregateRows.STEP) {
                    int count = work.erase(session, keys.get(index));
                    rows += count;
                    index += count < AggregateRows.SMALL_STEP ? 1 : 0;
                }
                return new Progress(index, rows);
            });
            steps.add(table, progress.rows());
            next = progress.next();
        }
    }

    private Map<String, Long> count() {
        Map<String, Long> counts = new TreeMap<>();
        for (String table : steps.history().withOtherTables()) {
            String query = "SELECT COUNT(*)" + rowsIn(table);
            counts.put(
                    table,
                    steps.run(session -> session.sql().first(row -> row.getLong(1), query, TenantRows.idsOf(tenant)))
                            .orElseThrow());
        }
        histories.forEach(table ->
                counts.merge(table, (long) strays(Stream.of(table), true).size(), Long::sum));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private static String select(String columns, String table) {
        return "SELECT DISTINCT " + columns + rowsIn(table);
    }

    private static String rowsIn(String table) {
        return " FROM " + table + " e WHERE " + TenantRows.ID_MATCHES + (table.equals(INBOX) ? IS_POSITION : "");
    }

    private AggregateRows aggregate(ResultSet row) throws SQLException {
        AggregateKey key = key(row);
        return new AggregateRows(key, QualifiedId.parse(key.id()).plain());
    }

    private static AggregateKey key(ResultSet row) throws SQLException {
        return new AggregateKey(row.getString("channel"), row.getString("aggregatetype"), row.getString("aggregateid"));
    }

    /** The tenant's own copies under other ids, or else other tenants' copies under its ids. */
    private List<UUID> strays(Stream<String> tables, boolean own) {
        return tables.flatMap(table -> steps
                        .run(session -> own
                                ? StrayCopies.ofTenant(session.sql(), table, tenant)
                                : StrayCopies.underIdsOf(session.sql(), table, tenant))
                        .stream())
                .toList();
    }

    /** The tenant's name stays in the audit, as the evidence of its erasure. */
    @Override
    public void audit(Session session, Intent intent, boolean done, String text) throws SQLException {
        Audit.write(
                session, "erase-tenant", intent, new Decision(done, "Tenant '" + tenant + "'. " + text, null, null));
    }
}
