package org.eeoutbox.jpa.operations.change;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;

/**
 * Reduces pages of the history, which has a row for each publication, to one row for each event. The ids are kept in memory, since
 * PostgreSQL would read all earlier history for each page to find the repeats. Used for one run.
 */
final class SeenEvents {
    /** About 35 MB. An event beyond this limit is recognised only within its page, so it may be taken again, but is never left out. */
    private static final int MAX_REMEMBERED = 500_000;

    private final Set<UUID> remembered = new HashSet<>();

    /** The rows of the events that appear for the first time, in their order. */
    List<LocatedEvent> withoutRepeats(List<LocatedEvent> page) {
        Set<UUID> onPage = new HashSet<>();
        List<LocatedEvent> first = new ArrayList<>();
        for (LocatedEvent row : page) {
            if (!remembered.contains(row.id()) && onPage.add(row.id())) {
                first.add(row);
            }
        }
        if (remembered.size() < MAX_REMEMBERED) {
            remembered.addAll(onPage);
        }
        return first;
    }
}
