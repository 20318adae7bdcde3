package org.eeoutbox.jpa.operations;

import com.github.f4b6a3.uuid.UuidCreator;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;

/** What one operator does, written down in the transaction that does it. */
final class Audit {

    private static final int MAX_ACTOR = 255;

    private static final int ORIGIN_ID_VERSION = 6;

    private static final String DISCARDED = " discarded it at ";

    private static final String COLUMNS =
            "id, actor, action, reason, channel, aggregatetype, aggregateid, event_id, detail";

    private final String actor;

    /** The container's names for callers have no limit; the column has one. */
    Audit(String actor) {
        String storable = actor.replace('\0', '\uFFFD');
        this.actor = storable.length() > MAX_ACTOR ? storable.substring(0, MAX_ACTOR) : storable;
    }

    /** Who discarded an event, when and why, as the end of a sentence; empty if nobody did or the audit has forgotten it. */
    static Optional<String> discarded(Sql sql, UUID eventId) throws SQLException {
        return sql.first(
                row -> ": " + row.getString(1) + DISCARDED + sql.instant(row, 2) + " (" + row.getString(3) + ")",
                "SELECT actor, at, reason FROM outbox_audit WHERE event_id = ? AND at >= ? AND action = 'discard'"
                        + " AND detail NOT LIKE '" + Decision.NOTHING_DONE + "%' ORDER BY at DESC",
                eventId,
                Finder.earliest(eventId));
    }

    /** Where a detail begins to quote a reason from {@link #discarded}; its length if it quotes none. */
    static int startOfQuote(String detail) {
        int at = detail.indexOf(DISCARDED);
        return at < 0 ? detail.length() : Math.max(at, detail.indexOf('(', at));
    }

    void decided(Sql sql, String action, Intent intent, Decision decision) throws SQLException {
        AggregateKey key = decision.aggregate();
        if (key == null) {
            about(sql, action, intent, null, decision.eventId(), decision.detail());
            return;
        }
        String columns = COLUMNS;
        List<Object> values = new ArrayList<>(Arrays.asList(
                action, intent.reason(), key.channel(), key.type(), key.id(), decision.eventId(), decision.detail()));
        if (decision.skipped().isPresent()) {
            columns += ", " + SkippedCopy.COLUMNS;
            values.addAll(decision.skipped().get().values());
        }
        // A copy that was discarded can no longer be read, so that decision brings the id along.
        Optional<String> origin = decision.originId().isPresent() || decision.eventId() == null
                ? decision.originId()
                : new ParkedCopies(sql).originId(key, decision.eventId());
        if (origin.isPresent() && Migrations.has(sql, ORIGIN_ID_VERSION)) {
            columns += ", origin_id";
            values.add(origin.get());
        }
        insert(sql, columns, values.toArray());
    }

    void about(Sql sql, String action, Intent intent, AggregateKey aggregate, UUID eventId, String detail)
            throws SQLException {
        String channel = aggregate == null ? null : aggregate.channel();
        String type = aggregate == null ? null : aggregate.type();
        String id = aggregate == null ? null : aggregate.id();
        insert(sql, COLUMNS, action, intent.reason(), channel, type, id, eventId, detail);
    }

    void aboutChannel(Sql sql, String action, Intent intent, String channel, String detail) throws SQLException {
        insert(sql, COLUMNS, action, intent.reason(), channel, null, null, null, detail);
    }

    /** Takes the values that follow the actor. */
    private void insert(Sql sql, String columns, Object... values) throws SQLException {
        sql.update(
                "INSERT INTO outbox_audit (at, " + columns + ") VALUES (CURRENT_TIMESTAMP, "
                        + Sql.repeat("?", 2 + values.length) + ")",
                Stream.concat(Stream.of(UuidCreator.getTimeOrderedEpoch(), actor), Stream.of(values))
                        .toArray());
    }
}
