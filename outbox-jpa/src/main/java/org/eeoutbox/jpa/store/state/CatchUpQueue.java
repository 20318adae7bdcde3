package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.Headers;

/**
 * The unfinished requests for the events of one aggregate that a consumer has missed. They have their events' positions, and are
 * delivered in that order.
 *
 * <p>Ordinary parked copies cannot take their place. An operator's role may neither draw a position nor advance a counter, and a
 * copy would queue behind later events that were parked precisely because the missed one is missing.
 *
 * <p>No block is stored. A claim postpones each request whose predecessor is unfinished, and the predecessor's end makes it due
 * again. If the predecessor is removed in another way, the postponement runs out.
 *
 * @param channel the consumer's parking channel
 */
public record CatchUpQueue(Sql sql, String channel, BlockedAggregates.Key aggregate) {

    /**
     * The rows that may belong to a queue, each as a table and a WHERE clause. Only their headers show whether they do.
     *
     * <p>Release 9 continued after every request that it quarantined, and did not mark it as skipped. So a quarantined
     * request counts only if it has the newer format.
     */
    public static final List<String> CANDIDATES = List.of(
            "outbox_waiting WHERE " + EventTable.IS_REQUEST,
            "outbox_quarantine WHERE format = " + ReprocessRequest.CATCH_UP_FORMAT);

    private static final Duration POSTPONEMENT = Duration.ofSeconds(30);
    private static final int PAGE = 100;

    /** A waiting or quarantined request. */
    public record Request(UUID id, long position, Map<String, String> headers) {}

    /** Whether a claimed row belongs to such a queue. */
    public static boolean includes(Row row) {
        return row.isWaiting()
                && ReprocessRequest.keepsOrder(row.event().message().headers());
    }

    /** Finds the first request below a position, apart from those with the given ids. */
    public Optional<Request> firstBefore(long position, Set<UUID> except) throws SQLException {
        long after = -1;
        while (true) {
            List<Request> page = read(after, position);
            for (Request request : page) {
                if (!except.contains(request.id()) && ReprocessRequest.keepsOrder(request.headers())) {
                    return Optional.of(request);
                }
                after = request.position();
            }
            if (page.size() < PAGE) {
                return Optional.empty();
            }
        }
    }

    /** Returns the sequence of the first missed event below a position, if the aggregate's other events wait for it. During a {@link CatchUpHold}, any event may still turn out to be missed. */
    public Optional<Long> firstAwaited(long position) throws SQLException {
        if (sql.exists(CatchUpHold.select("1", channel))) {
            return Optional.of(Long.MIN_VALUE);
        }
        Request first = firstBefore(position, Set.of()).orElse(null);
        return first == null || isFromRelease10(first)
                ? Optional.empty()
                : ReprocessRequest.sequence(first.headers()).map(Long::valueOf);
    }

    /** Events passed a request that release 10 had quarantined. Release 11 writes the same row, but came with schema version 10. */
    private boolean isFromRelease10(Request request) throws SQLException {
        return !ReprocessRequest.isHeld(request.headers())
                && sql.exists(
                        "SELECT 1 FROM outbox_quarantine WHERE id = ? AND NOT EXISTS"
                                + " (SELECT 1 FROM outbox_schema WHERE version = 10 AND applied_at <= quarantined_at)",
                        request.id());
    }

    /** Reads both tables in one statement, so that a request which moves between them is not overlooked. */
    private List<Request> read(long after, long before) throws SQLException {
        String order = " ORDER BY position" + sql.syntax().limit(PAGE);
        List<Fragment> selects = new ArrayList<>();
        for (String rows : CANDIDATES) {
            selects.add(Fragment.of("SELECT id, position, headers FROM " + rows)
                    .and(aggregate.in(channel))
                    .and("position > ? AND position < ?", after, before)
                    .append(order)
                    .parenthesized());
        }
        return sql.list(
                row -> new Request(
                        sql.uuid(row, "id"),
                        row.getLong("position"),
                        Headers.fromDamagedColumn(row.getString("headers"))),
                Fragment.unionAll(selects).append(order));
    }

    /** Postpones requests whose predecessors are unfinished. Needs the shard's lock. */
    public static void postpone(Sql sql, List<UUID> requests) throws SQLException {
        for (List<UUID> ids : Chunks.of(requests, PAGE)) {
            sql.update(Fragment.of(
                            "UPDATE outbox_waiting SET available_at = "
                                    + sql.syntax().later(),
                            POSTPONEMENT.toMillis())
                    .where(Fragment.in("id", ids)));
        }
    }

    /** Makes the postponed requests due. One that has failed itself keeps its retry time. Needs the shard's lock. */
    public void resume() throws SQLException {
        sql.update(Fragment.of("UPDATE outbox_waiting SET available_at = CURRENT_TIMESTAMP")
                .where(requests())
                .and("available_at > CURRENT_TIMESTAMP AND (error_kind IS NULL OR error_kind = 'newer-format')"));
    }

    /** Records whether the aggregate waits for a request that is about to be quarantined, or continues without it. */
    void beforeQuarantine(Row request, boolean hold) throws SQLException {
        Map<String, String> headers =
                ReprocessRequest.quarantined(request.event().message().headers(), hold);
        sql.update(
                "UPDATE outbox_waiting SET headers = ?" + (hold ? ", format = " + ReprocessRequest.CATCH_UP_FORMAT : "")
                        + " WHERE id = ?",
                Headers.toColumn(sql, headers),
                request.event().id());
        if (!hold) {
            resume();
        }
    }

    private Fragment requests() {
        return aggregate.in(channel).and(EventTable.IS_REQUEST);
    }
}
