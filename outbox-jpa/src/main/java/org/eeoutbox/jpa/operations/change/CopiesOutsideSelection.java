package org.eeoutbox.jpa.operations.change;

import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the parked copies of the events that a discard selects, where it does not select the copies' own rows. Parking gives an event
 * a new channel and a new time, so it can leave the selection between the preview and the run.
 *
 * <p>Such a copy is deleted only if the criteria cover both its channel and its original's row. The others are counted, since no
 * preview has shown them: their originals were in a broker, or on a channel that was not selected.
 */
@NullMarked
final class CopiesOutsideSelection {

    private final EventCriteria criteria;
    private final Instant from;
    private final Instant until;
    private final List<String> channelsOfOriginals;
    private final Map<ShardId, List<UUID>> toDelete = new LinkedHashMap<>();
    private long onOtherChannels;
    private long notPreviewed;

    private CopiesOutsideSelection(EventCriteria criteria, Instant until, List<String> channelsOfOriginals) {
        this.criteria = criteria;
        this.from = criteria.from().orElse(Instant.MIN);
        this.until = until;
        this.channelsOfOriginals = channelsOfOriginals;
    }

    static CopiesOutsideSelection find(Session session, EventCriteria criteria, Instant until) throws SQLException {
        Sql sql = session.sql();
        List<String> channelsOfOriginals = criteria.consumer().isPresent()
                ? List.of()
                : sql.strings(Fragment.of("SELECT channel FROM outbox_channel")
                        .where(Fragment.EMPTY.andIfPresent("channel = ?", criteria.channel())));
        var copies = new CopiesOutsideSelection(criteria, until, channelsOfOriginals);
        Fragment condition = EventQuery.inAnyState(
                        session, criteria.includeParked().between(copies.from, Instant.MAX))
                .and(Fragment.in("e.channel", session.copies().channels()));
        // One statement sees a moving row in exactly one of the tables.
        Fragment query = Fragment.unionAll(StateTable.LIVE.stream()
                        .map(table -> Fragment.of(
                                        "SELECT e.channel, e.shard, e.position, e.id, e.occurred_at, e.headers FROM "
                                                + table.tableName() + " e")
                                .where(condition))
                        .toList())
                .append(" ORDER BY 3");
        sql.stream(row -> copies.add(sql, row), query.text(), query.parameters());
        return copies;
    }

    private void add(Sql sql, ResultSet row) throws SQLException {
        String channel = row.getString("channel");
        boolean channelIsSelected =
                criteria.includesParked() || criteria.channel().orElse(channel).equals(channel);
        boolean parkedInTime = requireNonNull(sql.instant(row, "occurred_at")).isBefore(until);
        boolean parkedLater = !parkedInTime && wasFiredInTime(Headers.fromDamagedColumn(row.getString("headers")));
        if (!channelIsSelected) {
            onOtherChannels += parkedInTime || parkedLater ? 1 : 0;
        } else if (parkedLater && channelsOfOriginals.stream().anyMatch(name -> ParkingChannel.isOf(channel, name))) {
            toDelete.computeIfAbsent(new ShardId(channel, row.getInt("shard")), shard -> new ArrayList<>())
                    .add(sql.uuid(row, "id"));
        } else if (parkedLater) {
            notPreviewed++;
        }
    }

    /** A request to reprocess has its event's time, but is an operator's later decision. */
    private boolean wasFiredInTime(Map<String, String> headers) {
        return !ReprocessRequest.isMarked(headers)
                && new EventOrder(headers)
                        .time()
                        .filter(fired -> !fired.isBefore(from) && fired.isBefore(until))
                        .isPresent();
    }

    Map<ShardId, List<UUID>> toDelete() {
        return toDelete;
    }

    /** Reports the copies that remain. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (onOtherChannels > 0) {
            notes.add("Matching events that are parked for a consumer and remain: " + onOtherChannels
                    + ". To delete them too, include parked events (--include-parked).");
        }
        if (notPreviewed > 0) {
            notes.add("Matching events that were parked after " + until + " and remain: " + notPreviewed
                    + ". Preview again with a later end time to include them.");
        }
        return notes;
    }
}
