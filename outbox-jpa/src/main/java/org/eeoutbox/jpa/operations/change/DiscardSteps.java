package org.eeoutbox.jpa.operations.change;

import static java.util.Comparator.comparingLong;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.spi.ShardId;

/**
 * Divides the events that a discard selects in one shard into steps, by position. Only outbox_event has an index in that order, so
 * one listing serves many steps. An event keeps its id and position when it moves between the tables, so it is met once.
 *
 * <p>Immutable, since a step's transaction may be repeated.
 *
 * @param after the last position that earlier steps have covered
 * @param ahead the next events, as far as they have been listed
 */
record DiscardSteps(ShardId shard, Fragment selection, long after, List<Listed> ahead) {

    static final int SIZE = 500;

    private static final int MAX_LISTED = 50_000;

    /** An event that the selection matched when it was listed. */
    record Listed(UUID id, long position) {}

    static DiscardSteps of(ShardId shard, Fragment selection) {
        return new DiscardSteps(shard, selection, Long.MIN_VALUE, List.of());
    }

    /** Lists events again if fewer than two steps are known. The caller holds the shard's lock, so no event changes its table. */
    DiscardSteps listed(Sql sql) throws SQLException {
        if (ahead.size() > 2 * SIZE) {
            return this;
        }
        Fragment condition = selection.and(
                "e.channel = ? AND e.shard = ? AND e.position > ?", shard.channel(), shard.shard(), after);
        List<Listed> found = new ArrayList<>();
        for (StateTable table : StateTable.LIVE) {
            sql.forEach(
                    row -> found.add(new Listed(sql.uuid(row, "id"), row.getLong("position"))),
                    Fragment.of("SELECT e.id, e.position FROM " + table.tableName() + " e")
                            .where(condition)
                            .append(" ORDER BY e.position" + sql.syntax().limit(MAX_LISTED)));
        }
        found.sort(comparingLong(Listed::position));
        return new DiscardSteps(
                shard, selection, after, List.copyOf(found.subList(0, Math.min(found.size(), MAX_LISTED))));
    }

    /** The ids of the current step's events. */
    List<UUID> ids() {
        long end = end();
        return ahead.stream()
                .takeWhile(event -> event.position() <= end)
                .map(Listed::id)
                .toList();
    }

    /**
     * Selects those of the current step's events that the selection still matches. The CASE leaves the planner no index but the
     * primary key, whatever its statistics say.
     */
    Fragment rows() {
        Fragment matches = selection.and("e.channel = ? AND e.shard = ?", shard.channel(), shard.shard());
        return Fragment.in("e.id", ids())
                .and(Fragment.of("CASE WHEN ").append(matches).append(" THEN 1 ELSE 0 END = 1"));
    }

    /** The position at which the following step is expected to end; empty if the current step is the last. */
    OptionalLong endOfNext() {
        return ahead.size() > SIZE
                ? OptionalLong.of(
                        ahead.get(Math.min(ahead.size(), 2 * SIZE) - 1).position())
                : OptionalLong.empty();
    }

    /** The steps that follow the current one. */
    DiscardSteps next() {
        return new DiscardSteps(shard, selection, end(), ahead.subList(ids().size(), ahead.size()));
    }

    boolean isFinished() {
        return after == Long.MAX_VALUE;
    }

    private long end() {
        return ahead.size() > SIZE ? ahead.get(SIZE - 1).position() : Long.MAX_VALUE;
    }
}
