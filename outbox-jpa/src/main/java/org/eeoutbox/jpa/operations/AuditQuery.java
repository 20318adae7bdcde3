package org.eeoutbox.jpa.operations;

import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.Page;
import org.jspecify.annotations.NullMarked;

/** Reads the audit log. */
@NullMarked
final class AuditQuery {

    /** The columns that {@link #entry} reads. */
    static final String COLUMNS =
            "id, at, actor, action, reason, channel, aggregatetype, aggregateid, event_id, detail";

    private AuditQuery() {}

    static Page<AuditEntry> page(Sql sql, Conditions about, Paging paging, Optional<String> from) throws SQLException {
        Conditions conditions = from.map(cursor -> Paging.parse(cursor, parts -> before(about, parts)))
                .orElse(about);
        List<AuditEntry> entries = sql.list(
                row -> entry(sql, row),
                "SELECT " + COLUMNS + " FROM outbox_audit" + conditions.where() + " ORDER BY at DESC, id DESC"
                        + sql.syntax().limit(paging.rowsToRead()),
                conditions.parameters());
        return paging.page(entries, entry -> entry, entry -> entry.at() + "/" + entry.id());
    }

    private static Conditions before(Conditions about, List<String> cursor) {
        Instant at = Paging.time(cursor.get(0));
        return about.and("at <= ? AND (at < ? OR id < ?)", at, at, UUID.fromString(cursor.get(1)));
    }

    static AuditEntry entry(Sql sql, ResultSet row) throws SQLException {
        String channel = row.getString(6);
        String aggregateType = row.getString(7);
        return new AuditEntry(
                sql.syntax().uuid(row, 1),
                requireNonNull(sql.instant(row, 2)),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                Optional.ofNullable(channel),
                Optional.ofNullable(row.getString(8)).map(id -> new AggregateKey(channel, aggregateType, id)),
                row.getObject(9) == null
                        ? Optional.empty()
                        : Optional.of(sql.syntax().uuid(row, 9)),
                Optional.ofNullable(row.getString(10)));
    }
}
