package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventCriteria;

/** Reads events. */
final class Finder {

    static final List<Place> LIVE = List.of(Place.QUARANTINED, Place.WAITING, Place.PENDING);

    /** How far the clocks of nodes, which make ids, may be ahead of that of the database. */
    private static final Duration SKEW = Duration.ofDays(1);

    private Finder() {}

    static List<Row> page(Sql sql, EventCriteria criteria, Conditions conditions, int limit) throws SQLException {
        Place place = Place.of(criteria.state());
        String query = place.selectList(sql.syntax())
                + conditions.where()
                + Position.order(place)
                + sql.syntax().limit(limit);
        boolean byKey = criteria.id().isPresent() || criteria.aggregateId().isPresent();
        return HistoryLookUp.runIf(
                place == Place.PUBLISHED && byKey,
                sql,
                lookUp -> lookUp.list(found -> place.row(sql, found), query, conditions.parameters()));
    }

    /** Finds an event that is not history, wherever it is. */
    static Optional<Row> live(Sql sql, UUID id) throws SQLException {
        for (Place place : LIVE) {
            Optional<Row> row =
                    sql.first(found -> place.row(sql, found), place.select(sql.syntax()) + " WHERE e.id = ?", id);
            if (row.isPresent()) {
                return row;
            }
        }
        return Optional.empty();
    }

    static Optional<Row> anywhere(Sql sql, UUID id) throws SQLException {
        Optional<Row> live = live(sql, id);
        return live.isPresent() ? live : HistoryLookUp.run(sql, lookUp -> published(lookUp, id));
    }

    /** When an event of that id may have been captured at the earliest: this narrows searches of history and audit. */
    static Instant earliest(UUID id) {
        return id.version() == 7
                ? Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16).minus(SKEW)
                : Instant.EPOCH;
    }

    private static Optional<Row> published(Sql sql, UUID id) throws SQLException {
        return sql.first(
                found -> Place.PUBLISHED.row(sql, found),
                Place.PUBLISHED.select(sql.syntax()) + " WHERE e.id = ? AND e.published_at >= ?"
                        + " ORDER BY e.published_at DESC" + sql.syntax().limit(1),
                id,
                earliest(id));
    }

    static Optional<EventContent> content(Sql sql, UUID id) throws SQLException {
        Optional<Row> row = anywhere(sql, id);
        if (row.isEmpty()) {
            return Optional.empty();
        }
        Place place = Place.of(row.get().info().state());
        return sql.first(
                found -> new EventContent(found.getString(1), found.getBytes(2), found.getString(3)),
                "SELECT e.content_type, e.payload, e.headers FROM " + place.table() + " e WHERE e.id = ? AND e."
                        + place.since() + " = ?",
                id,
                row.get().info().since());
    }
}
