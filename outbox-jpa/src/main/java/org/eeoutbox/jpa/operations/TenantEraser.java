package org.eeoutbox.jpa.operations;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.eeoutbox.jpa.operations.AggregateRows.AUDIT;
import static org.eeoutbox.jpa.operations.AggregateRows.COUNTER;
import static org.eeoutbox.jpa.operations.AggregateRows.HISTORY;
import static org.eeoutbox.jpa.operations.AggregateRows.INBOX;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.dialect.InboxDialect.SequenceKey;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.jspecify.annotations.NullMarked;

/**
 * One erasure of a tenant from one store; a second one completes an interrupted one. It finds the tenant's aggregates table
 * by table, and erases each with the statements and locks of an {@link AggregateEraser}. No index serves that search, so
 * it only reads, and rows are then deleted by their keys in short transactions.
 */
@NullMarked
final class TenantEraser {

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

    private final Transactions transactions;
    private final Audit audit;
    private final Intent intent;
    private final String tenant;
    private final ErasureSteps steps;
    private final List<String> histories = new ArrayList<>(List.of(HISTORY));

    TenantEraser(Transactions transactions, Audit audit, Intent intent, String tenant) {
        this.transactions = transactions;
        this.audit = audit;
        this.intent = intent;
        this.tenant = tenant;
        this.steps = new ErasureSteps(transactions, "erase the tenant");
    }

    /** The result for several stores, given by their names. One that has no rows of the tenant does not count. */
    static Erasure sum(Map<String, Erasure> byStore) {
        Map<String, Long> rows = new TreeMap<>();
        List<String> explanations = new ArrayList<>();
        boolean done = true;
        for (Map.Entry<String, Erasure> store : byStore.entrySet()) {
            Erasure erasure = store.getValue();
            if (!erasure.explanation().equals(NOTHING_FOUND)) {
                erasure.rows().forEach((table, count) -> rows.merge(table, count, Long::sum));
                explanations.add("Store '" + store.getKey() + "': " + erasure.explanation());
                done &= erasure.done();
            }
        }
        return explanations.isEmpty()
                ? new Erasure(false, NOTHING_FOUND + " Searched: " + String.join(", ", byStore.keySet()) + ".", rows)
                : new Erasure(done, String.join(" ", explanations), rows);
    }

    Erasure run() {
        EraserRole.require(transactions);
        DetachedHistory detached = DetachedHistory.find(transactions);
        if (detached == DetachedHistory.ERASABLE) {
            histories.add(DetachedHistory.TABLE);
        }
        Map<String, Long> found = count();
        List<UUID> ofOthers = strays(Stream.concat(UnpublishedEvents.TABLES.stream(), histories.stream()), false);
        if (!ofOthers.isEmpty()) {
            return refuse(
                    "Nothing was erased, because other tenants' events were parked under IDs that begin with this"
                            + " tenant's name: " + StrayCopies.list(ofOthers) + ". Repair or discard what is ahead of"
                            + " them, erase each (--event) when it has been delivered, and then erase the tenant again.",
                    found);
        }
        List<UUID> stuck = strays(UnpublishedEvents.TABLES.stream(), true);
        boolean reachesAll = detached != DetachedHistory.FORBIDDEN;
        if (found.isEmpty() && stuck.isEmpty() && reachesAll) {
            return refuse(NOTHING_FOUND, found);
        }
        boolean floorInUse = steps.isFloorInUse();
        String explanation = "The tenant is erased."
                + (floorInUse || !found.containsKey(COUNTER)
                        ? ""
                        : " If its name is used again, its sequences restart at 1, so erase it in its consumers'"
                                + " databases too.");
        if (!reachesAll) {
            explanation = DetachedHistory.incomplete(transactions.names());
        } else if (!stuck.isEmpty()) {
            explanation = "The erasure is incomplete: events of this tenant are parked behind one without a tenant: "
                    + StrayCopies.list(stuck)
                    + ". Repair or discard what is ahead of them, and erase the tenant again.";
        }
        Erasure expected = new Erasure(reachesAll && stuck.isEmpty(), explanation, found);
        return intent.dryRun() ? expected : carryOut(expected, floorInUse);
    }

    private Erasure carryOut(Erasure expected, boolean floorInUse) {
        record("", "Erasure started. Rows found: " + expected.rows());
        try {
            eraseUnpublished();
            eraseCounters(floorInUse);
            histories.forEach(this::eraseHistory);
            eraseInboxSequences();
            pages(
                    select(KEY, AUDIT),
                    1,
                    this::aggregate,
                    page -> each(AUDIT, page, (session, rows) -> rows.redactAudit(session.sql())));
            boolean done = count().isEmpty();
            String explanation = done
                    ? expected.explanation()
                    : "The erasure is incomplete: the tenant got new rows meanwhile. Stop its work, and erase it again.";
            record("", explanation + " Rows: " + steps.erased());
            return new Erasure(done && expected.done(), explanation, steps.erased());
        } catch (OutboxStoreException e) {
            throw new OutboxStoreException(
                    "The erasure is incomplete, and some of the tenant's aggregates may be blocked until you run it"
                            + " again. " + e.getMessage(),
                    e);
        }
    }

    /** One statement finds them, because events move between the tables. */
    private void eraseUnpublished() {
        pages(
                AggregateRows.SHARDED.stream().map(table -> select(KEY, table)).collect(joining(" UNION ")),
                AggregateRows.SHARDED.size(),
                this::aggregate,
                page -> page.forEach(rows -> steps.eraseUnpublished(rows, /* includeEvents= */ true)));
    }

    private void eraseCounters(boolean floorInUse) {
        record Counter(AggregateRows rows, long last) {}
        pages(
                select(KEY + ", e.last_sequence", COUNTER),
                1,
                row -> new Counter(aggregate(row), row.getLong(4)),
                page -> {
                    if (floorInUse) {
                        page.stream().mapToLong(Counter::last).max().ifPresent(steps::raiseFloor);
                    }
                    each(COUNTER, page, (session, each) -> each.rows().eraseCounter(session.sql(), each.last()));
                });
    }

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
                select(SequenceKey.COLUMNS, INBOX),
                1,
                row -> new SequenceKey(row.getString(1), row.getString(2), row.getString(3), row.getString(4)),
                page -> each(
                        INBOX,
                        page,
                        (session, key) ->
                                session.sql().update("DELETE FROM " + INBOX + SequenceKey.WHERE, key.parameters())));
    }

    /** Repeats a query over so many tables for as long as it fills a page, of which the action erases something. */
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
        for (String table : Stream.concat(AggregateRows.TABLES.stream(), histories.stream())
                .distinct()
                .toList()) {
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
        String id = row.getString(3);
        return new AggregateRows(
                new AggregateKey(row.getString(1), row.getString(2), id),
                QualifiedId.parse(id).plain());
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

    private Erasure refuse(String explanation, Map<String, Long> found) {
        if (!intent.dryRun()) {
            record(Decision.NOTHING_DONE, explanation);
        }
        return new Erasure(false, explanation, found);
    }

    /** The tenant's name stays in the audit, as the evidence of its erasure. */
    private void record(String marker, String text) {
        String detail = marker + "Tenant '" + tenant + "'. " + text;
        steps.run(session -> {
            audit.about(session.sql(), "erase-tenant", intent, null, null, detail);
            return true;
        });
    }
}
