package org.eeoutbox.jpa.operations.audit;

import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.AuditRecord.Discarded;
import org.eeoutbox.jpa.operations.audit.AuditRecord.Origin;
import org.eeoutbox.jpa.operations.tables.Cursor;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.Paging;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.Page;

/** Reads the audit log. */
public record AuditLog(Session session) {

    public static final String TABLE = "outbox_audit";

    /** The newest entries. The condition may call the table {@code e}. */
    public List<AuditRecord> read(Fragment condition, int newest) throws SQLException {
        Sql sql = session.sql();
        String select = "SELECT id, at, actor, action, reason, channel, aggregatetype, aggregateid, event_id, detail"
                + ", origin_source, origin_sequence, origin_id, done, event_type, event_sequence"
                + " FROM " + TABLE + " e";
        return sql.list(
                this::map,
                Fragment.of(select)
                        .where(condition)
                        .append(" ORDER BY at DESC, id DESC" + sql.syntax().limit(newest)));
    }

    public Page<AuditEntry> page(Fragment about, Paging paging, Optional<String> from) throws SQLException {
        Fragment condition = from.map(Cursor::new)
                .map(last -> about.and("at <= ? AND (at < ? OR id < ?)", last.time(0), last.time(0), last.uuid(1)))
                .orElse(about);
        return paging.page(
                read(condition, paging.rowsToRead()),
                AuditRecord::entry,
                last -> Cursor.of(last.entry().at(), last.entry().id()));
    }

    /** The condition that an operation on an event was not rejected. */
    public String isDone() {
        return "COALESCE(done, " + ReleasedSentences.IS_DONE + ")";
    }

    public Optional<AuditEntry> entry(UUID id) throws SQLException {
        return read(Fragment.of("id = ?", id), 1).stream()
                .map(AuditRecord::entry)
                .findFirst();
    }

    /** The last discard among some entries. */
    public Optional<AuditEntry> lastDiscard(Fragment about) throws SQLException {
        return read(about.and("action = 'discard'").and(isDone()), 1).stream()
                .map(AuditRecord::entry)
                .findFirst();
    }

    /** Who discarded an event, when and why, as the end of a sentence; empty if nobody did or the entry has expired. */
    public Optional<String> describeDiscard(UUID event) throws SQLException {
        return lastDiscard(Fragment.of("event_id = ? AND at >= ?", event, EventIds.earliest(event)))
                .map(ReleasedSentences::quote);
    }

    /** For which consumer an event's parked copy was last discarded, and by whom, as the rest of a sentence about the event. */
    public Optional<String> describeDiscardOfCopy(UUID event) throws SQLException {
        return lastDiscard(Fragment.of("origin_id = ? AND at >= ?", event.toString(), EventIds.earliest(event)))
                .flatMap(discard -> discard.channel()
                        .flatMap(ParkingChannel::parse)
                        .map(parked -> "no longer waits for the consumer '" + parked.consumer() + "'"
                                + ReleasedSentences.quote(discard)));
    }

    private AuditRecord map(ResultSet row) throws SQLException {
        AuditEntry entry = entry(row);
        boolean done;
        Optional<Discarded> discarded;
        if (row.getObject("done") == null) {
            done = ReleasedSentences.isDone(entry);
            discarded = ReleasedSentences.discarded(entry);
        } else {
            done = row.getBoolean("done");
            Optional<Long> sequence = number(row, "event_sequence");
            discarded = Optional.ofNullable(row.getString("event_type")).map(type -> new Discarded(type, sequence));
        }
        String source = row.getString("origin_source");
        Optional<Origin> origin = number(row, "origin_sequence").map(sequence -> new Origin(source, sequence));
        return new AuditRecord(entry, done, discarded, Optional.ofNullable(row.getString("origin_id")), origin);
    }

    private AuditEntry entry(ResultSet row) throws SQLException {
        Sql sql = session.sql();
        String channel = row.getString("channel");
        String aggregateType = row.getString("aggregatetype");
        return new AuditEntry(
                sql.uuid(row, "id"),
                requireNonNull(sql.instant(row, "at")),
                row.getString("actor"),
                row.getString("action"),
                row.getString("reason"),
                Optional.ofNullable(channel),
                Optional.ofNullable(row.getString("aggregateid"))
                        .map(id -> new AggregateKey(channel, aggregateType, id)),
                row.getObject("event_id") == null ? Optional.empty() : Optional.of(sql.uuid(row, "event_id")),
                Optional.ofNullable(row.getString("detail")));
    }

    private static Optional<Long> number(ResultSet row, String column) throws SQLException {
        return row.getObject(column) == null ? Optional.empty() : Optional.of(row.getLong(column));
    }
}
