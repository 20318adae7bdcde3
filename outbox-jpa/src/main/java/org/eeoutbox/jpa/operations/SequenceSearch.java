package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.operations.AggregateView;
import org.jspecify.annotations.NullMarked;

/**
 * Finds an aggregate in the inbox's order checks, which are all that a consuming service keeps of a healthy one. Their key begins
 * with the consumer, the source and the aggregate's type, so each combination of those takes its own probes.
 */
@NullMarked
record SequenceSearch(Lookup lookup) {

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
        return lookup.list(
                table,
                row -> new Seen(
                        row.getString(3),
                        new AggregateView.Progress(
                                row.getString(1),
                                row.getString(2),
                                row.getLong(4),
                                row.getDate(5).toLocalDate())),
                String.join(" UNION ALL ", Collections.nCopies(combinations.size(), one)) + " ORDER BY 1, 2",
                combinations.stream()
                        .flatMap(prefix -> Stream.concat(prefix.stream(), Stream.of(storedId)))
                        .toArray());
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
