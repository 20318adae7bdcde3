package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.operations.AggregateView;

/**
 * Finds an aggregate in the inbox's order checks, which are all that a consuming service keeps of a healthy one. Their key begins
 * with the consumer, the source and the aggregate's type, so each combination of those takes its own probes.
 */
record SequenceSearch(EventLookup lookup) {

    private static final int MAX_COMBINATIONS = 200;
    private static final List<String> PREFIX = List.of("consumer", "source", "aggregatetype");

    private record Seen(String type, AggregateView.Progress progress) {}

    List<AggregateView.Progress> progress(String type, String storedId) throws SQLException {
        return find(storedId).stream()
                .filter(seen -> seen.type().equals(type))
                .map(Seen::progress)
                .toList();
    }

    List<String> types(String storedId) throws SQLException {
        return find(storedId).stream().map(Seen::type).toList();
    }

    /** Markers have no type, and retention's rules no consumer, so neither is among the combinations. */
    private List<Seen> find(String storedId) throws SQLException {
        String table = InboxEvidence.MARKERS;
        List<List<String>> combinations = lookup.read(table, () -> combinations(table));
        if (combinations.isEmpty()) {
            return List.of();
        }
        String one = "SELECT consumer, source, aggregatetype, last_sequence, seen_on FROM " + table
                + " WHERE consumer = ? AND source = ? AND aggregatetype = ? AND aggregateid = ?";
        List<Fragment> probes = combinations.stream()
                .map(prefix -> Fragment.of(one, prefix.get(0), prefix.get(1), prefix.get(2), storedId))
                .toList();
        return lookup.list(
                table,
                row -> new Seen(
                        row.getString("aggregatetype"),
                        new AggregateView.Progress(
                                row.getString("consumer"),
                                row.getString("source"),
                                row.getLong("last_sequence"),
                                row.getDate("seen_on").toLocalDate())),
                Fragment.join(" UNION ALL ", probes).append(" ORDER BY 1, 2"));
    }

    private List<List<String>> combinations(String table) throws SQLException {
        Scans.Combinations found = Scans.combinations(lookup.sql(), table, PREFIX, MAX_COMBINATIONS);
        if (found.cut()) {
            lookup.note(
                    "Only the first " + MAX_COMBINATIONS + " of the inbox's sources were searched for the aggregate."
                            + " Search for an event's ID instead.");
        }
        return found.values();
    }
}
