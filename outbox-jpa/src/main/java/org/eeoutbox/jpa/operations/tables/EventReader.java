package org.eeoutbox.jpa.operations.tables;

import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.spi.OutboxStore.Failed;

/** Reads the rows of events and of parked copies, in any state. */
public record EventReader(Sql sql) {

    /** A row that is reserved for a call still names the consumer of its last failure. */
    static final String FAILED_CONSUMER =
            "CASE WHEN e.error_kind <> '" + Failed.RUNNING + "' THEN e.failed_consumer END";

    private static final String WHOLE_ERROR = "e.error";

    /** Lists rows with the beginning of each error, since whole ones could fill the memory. {@code order} may be empty. */
    public List<LocatedEvent> list(StateTable table, Fragment condition, String order, int limit) throws SQLException {
        String error = sql.syntax().prefix(WHOLE_ERROR, EventInfo.Failure.LISTED_ERROR);
        return sql.list(
                row -> map(table, row),
                select(table, error, "").where(condition).append(tail(order, limit)));
    }

    /** The first row in an order, with its whole error. */
    public Optional<LocatedEvent> first(StateTable table, Fragment condition, String order) throws SQLException {
        return sql.first(
                row -> map(table, row),
                select(table, WHOLE_ERROR, "").where(condition).append(tail(order, 1)));
    }

    /**
     * Lists the newest rows with their links. The block comes from the same statement, or an event that has just been
     * unblocked would seem to be skipped.
     */
    public List<LinkedRow> linked(StateTable table, Fragment condition, int newest) throws SQLException {
        boolean live = table != StateTable.PUBLISHED;
        boolean withConsumer = table.hasFailures();
        String links = links(withConsumer);
        if (live) {
            String block = " FROM outbox_blocked b WHERE b.channel = e.channel AND b.aggregatetype = e.aggregatetype"
                    + " AND b.aggregateid = e.aggregateid AND b.held = "
                    + sql.syntax().literal(true);
            links += ", (SELECT b.event_id" + block + ") AS held_at, (SELECT b.sequence" + block + ") AS held_sequence";
        }
        return sql.list(
                row -> {
                    boolean blocked = live && row.getObject("held_at") != null;
                    return new LinkedRow(
                            map(table, row).info(),
                            Headers.fromDamagedColumn(row.getString("copy_headers")),
                            blocked ? Optional.of(sql.uuid(row, "held_at")) : Optional.empty(),
                            blocked ? row.getLong("held_sequence") : 0,
                            Optional.ofNullable(withConsumer ? row.getString("failed_consumer") : null));
                },
                select(table, WHOLE_ERROR, links).where(condition).append(tail("e.position DESC", newest)));
    }

    /** The rows of {@link #list}, each with the names of its event and its consumer. */
    List<Map.Entry<LocatedEvent, ListedEvent>> listed(StateTable table, Fragment condition, String order, int limit)
            throws SQLException {
        boolean withConsumer = table.hasFailures();
        String error = sql.syntax().prefix(WHOLE_ERROR, EventInfo.Failure.LISTED_ERROR);
        return sql.list(
                row -> {
                    LocatedEvent event = map(table, row);
                    Map<String, String> headers = Headers.fromDamagedColumn(row.getString("copy_headers"));
                    var failed = Optional.ofNullable(withConsumer ? row.getString("failed_consumer") : null);
                    return Map.entry(event, new LinkedRow(event.info(), headers, Optional.empty(), 0, failed).listed());
                },
                select(table, error, links(withConsumer)).where(condition).append(tail(order, limit)));
    }

    private static String links(boolean withConsumer) {
        return ", CASE WHEN " + Copies.MAY_BE_COPY + " THEN e.headers END AS copy_headers"
                + (withConsumer ? ", " + FAILED_CONSUMER + " AS failed_consumer" : "");
    }

    /** Finds an unpublished event. */
    public Optional<LocatedEvent> live(UUID id) throws SQLException {
        for (StateTable table : StateTable.LIVE) {
            Optional<LocatedEvent> row = first(table, Fragment.of("e.id = ?", id), "");
            if (row.isPresent()) {
                return row;
            }
        }
        return Optional.empty();
    }

    /** Finds those of some events that are unpublished, each in the table that {@link #live(UUID)} prefers. Shortens their errors. */
    public Map<UUID, LocatedEvent> live(Collection<UUID> ids) throws SQLException {
        Map<UUID, LocatedEvent> found = new HashMap<>();
        Set<UUID> missing = new HashSet<>(ids);
        for (StateTable table : StateTable.LIVE) {
            if (!missing.isEmpty()) {
                list(table, Fragment.in("e.id", missing), "", missing.size()).forEach(row -> found.put(row.id(), row));
                missing.removeAll(found.keySet());
            }
        }
        return found;
    }

    /** Finds an unpublished event, or else its last publication. */
    public Optional<LocatedEvent> anywhere(UUID id) throws SQLException {
        Optional<LocatedEvent> live = live(id);
        if (live.isPresent()) {
            return live;
        }
        Fragment published = Fragment.of("e.id = ? AND e.published_at >= ?", id, EventIds.earliest(id));
        return HistoryLookUp.run(sql, lookUp -> first(StateTable.PUBLISHED, published, "e.published_at DESC"));
    }

    /** The row that {@link #anywhere} finds, with its aggregate's block. */
    public Optional<EventDetails> details(UUID id) throws SQLException {
        LocatedEvent row = anywhere(id).orElse(null);
        return row == null
                ? Optional.empty()
                : Optional.of(new EventDetails(row.info(), Blocks.of(sql, row.aggregate())));
    }

    /** The payload and headers of the row that {@link #anywhere} finds. */
    public Optional<EventContent> content(UUID id) throws SQLException {
        LocatedEvent event = anywhere(id).orElse(null);
        if (event == null) {
            return Optional.empty();
        }
        StateTable table = StateTable.of(event.info().state());
        return sql.first(
                row -> new EventContent(
                        row.getString("content_type"), row.getBytes("payload"), row.getString("headers")),
                "SELECT e.content_type, e.payload, e.headers FROM " + table.tableName() + " e WHERE e.id = ? AND e."
                        + table.since() + " = ?",
                id,
                event.info().since());
    }

    /** An event's headers, or none if they are damaged, which must not keep an operator from the event. */
    public Map<String, String> headers(UUID id) throws SQLException {
        return Headers.fromDamagedColumn(
                content(id).flatMap(EventContent::headers).orElse(null));
    }

    /** The headers of some rows of one table, by id. Damaged headers count as none. */
    public Map<UUID, Map<String, String>> headers(StateTable table, Collection<UUID> ids) throws SQLException {
        Map<UUID, Map<String, String>> headers = new HashMap<>();
        if (!ids.isEmpty()) {
            sql.forEach(
                    row -> headers.put(sql.uuid(row, "id"), Headers.fromDamagedColumn(row.getString("headers"))),
                    Fragment.of("SELECT id, headers FROM " + table.tableName()).where(Fragment.in("id", ids)));
        }
        return headers;
    }

    private Fragment select(StateTable table, String error, String links) {
        String failure = table.hasFailures() ? ", e.attempts, e.error_kind, " + error + " AS error" : "";
        String waiting = table == StateTable.WAITING ? ", e.reason, e.available_at" : "";
        return Fragment.of(
                "SELECT e.id, e.channel, e.aggregatetype, e.aggregateid, e.type, e.schema_version, e.sequence, "
                        + sql.syntax().byteLength("e.payload")
                        + " AS payload_bytes, e.occurred_at, e.shard, e.position, e."
                        + table.since() + " AS since" + failure + waiting + ", " + TenantRows.HAS_TENANT
                        + " AS has_tenant" + links
                        + " FROM " + table.tableName() + " e");
    }

    private String tail(String order, int limit) {
        return (order.isEmpty() ? "" : " ORDER BY " + order) + sql.syntax().limit(limit);
    }

    private LocatedEvent map(StateTable table, ResultSet row) throws SQLException {
        String aggregateId = row.getString("aggregateid");
        EventInfo info = new EventInfo(
                sql.uuid(row, "id"),
                table.state(),
                new AggregateKey(row.getString("channel"), row.getString("aggregatetype"), aggregateId),
                row.getString("type"),
                row.getInt("schema_version"),
                row.getObject("sequence") == null ? OptionalLong.empty() : OptionalLong.of(row.getLong("sequence")),
                row.getObject("payload_bytes") == null
                        ? OptionalInt.empty()
                        : OptionalInt.of(row.getInt("payload_bytes")),
                requireNonNull(sql.instant(row, "occurred_at")),
                requireNonNull(sql.instant(row, "since")),
                table == StateTable.WAITING ? Optional.of(waiting(row)) : Optional.empty(),
                table.hasFailures() ? failure(row) : Optional.empty(),
                row.getInt("has_tenant") == 1 ? QualifiedId.parse(aggregateId).tenant() : Optional.empty());
        return new LocatedEvent(info, row.getInt("shard"), row.getLong("position"));
    }

    /** An unknown type, a wrong store, a consumer's request and an open circuit are stored as a retry, with their own error kind. */
    private EventInfo.Waiting waiting(ResultSet row) throws SQLException {
        String reason = row.getString("reason");
        String kind = row.getString("error_kind");
        boolean ownReason =
                Failed.UNKNOWN_TYPE.equals(kind) || Failed.WRONG_STORE.equals(kind) || RequestedWaits.includes(kind);
        return new EventInfo.Waiting(
                reason.equals(Waiting.RETRY) && ownReason ? kind : reason,
                Optional.ofNullable(sql.instant(row, "available_at")));
    }

    private static Optional<EventInfo.Failure> failure(ResultSet row) throws SQLException {
        String kind = row.getString("error_kind");
        return kind == null
                ? Optional.empty()
                : Optional.of(new EventInfo.Failure(row.getInt("attempts"), kind, row.getString("error")));
    }
}
