package org.eeoutbox.jpa.operations;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.ShardId;

/** The table of a state, and how its rows are read. All tables are called {@code e} in a statement. */
enum Place {
    PENDING(EventState.PENDING, "outbox_event", "occurred_at", ""),
    WAITING(
            EventState.WAITING,
            "outbox_waiting",
            "occurred_at",
            ", e.attempts, e.error_kind, %s, e.reason, e.available_at"),
    QUARANTINED(EventState.QUARANTINED, "outbox_quarantine", "quarantined_at", ", e.attempts, e.error_kind, %s"),
    PUBLISHED(EventState.PUBLISHED, "outbox_published", "published_at", "");

    private final EventState state;
    private final String table;
    private final String since;
    private final String own;

    Place(EventState state, String table, String since, String own) {
        this.state = state;
        this.table = table;
        this.since = since;
        this.own = own;
    }

    static Place of(EventState state) {
        return switch (state) {
            case PENDING -> PENDING;
            case WAITING -> WAITING;
            case QUARANTINED -> QUARANTINED;
            case PUBLISHED -> PUBLISHED;
        };
    }

    String table() {
        return table;
    }

    /** The column with the time since which events are here. */
    String since() {
        return since;
    }

    /** Reads whole rows for {@link #row}. */
    String select(Syntax syntax) {
        return select(syntax, "e.error", "");
    }

    /** As {@link #select(Syntax)}, with further columns that each begin with a comma. */
    String selectWith(Syntax syntax, String more) {
        return select(syntax, "e.error", more);
    }

    /** As {@link #select(Syntax)}, with so much of each error only: a list of long ones would fill the memory. */
    String selectList(Syntax syntax) {
        return select(syntax, syntax.prefix("e.error", EventInfo.Failure.LISTED_ERROR), "");
    }

    private String select(Syntax syntax, String error, String more) {
        return "SELECT e.id, e.channel, e.aggregatetype, e.aggregateid, e.type, e.schema_version, e.sequence, "
                + syntax.byteLength("e.payload") + ", e.occurred_at, e.shard, e.position, e." + since
                + own.formatted(error) + ", " + TenantRows.HAS_TENANT + " AS has_tenant" + more + " FROM " + table
                + " e";
    }

    Row row(Sql sql, ResultSet row) throws SQLException {
        EventInfo info = new EventInfo(
                sql.syntax().uuid(row, 1),
                state,
                new AggregateKey(row.getString(2), row.getString(3), row.getString(4)),
                row.getString(5),
                row.getInt(6),
                number(row, 7),
                size(row),
                sql.instant(row, 9),
                sql.instant(row, 12),
                this == WAITING
                        ? Optional.of(new EventInfo.Waiting(reason(row), Optional.ofNullable(sql.instant(row, 17))))
                        : Optional.empty(),
                failure(row),
                row.getInt("has_tenant") == 1
                        ? QualifiedId.parse(row.getString(4)).tenant()
                        : Optional.empty());
        return new Row(info, row.getInt(10), row.getLong(11));
    }

    /** An unknown type, a wrong store and a consumer's request are stored as a retry, which relays of earlier releases understand. */
    private static String reason(ResultSet row) throws SQLException {
        String reason = row.getString(16);
        String kind = row.getString(14);
        boolean ownReason =
                Failed.UNKNOWN_TYPE.equals(kind) || Failed.WRONG_STORE.equals(kind) || Failed.RETRY_AFTER.equals(kind);
        return reason.equals(Waiting.RETRY) && ownReason ? kind : reason;
    }

    private Optional<EventInfo.Failure> failure(ResultSet row) throws SQLException {
        if (this != WAITING && this != QUARANTINED || row.getString(14) == null) {
            return Optional.empty();
        }
        return Optional.of(new EventInfo.Failure(row.getInt(13), row.getString(14), row.getString(15)));
    }

    private static OptionalLong number(ResultSet row, int column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(value);
    }

    private static OptionalInt size(ResultSet row) throws SQLException {
        int value = row.getInt(8);
        return row.wasNull() ? OptionalInt.empty() : OptionalInt.of(value);
    }

    /** An event and where it is in the outbox. */
    record Row(EventInfo info, int shard, long position) {

        AggregateKey aggregate() {
            return info.aggregate();
        }

        ShardId shardId() {
            return new ShardId(info.aggregate().channel(), shard);
        }
    }
}
