package org.eeoutbox.console;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Page;

/** Finds the replays in a timeline. It lists an event's publications together, newest first, so a replay precedes another one. */
record TimelineReplays(OutboxInspection inspection, AggregateKey aggregate) {

    Set<EventInfo> on(Page<EventInfo> page) {
        List<EventInfo> rows = new ArrayList<>(page.items());
        if (page.next().isPresent()) {
            rows.addAll(inspection.timeline(aggregate, 1, page.next()).events().items());
        }
        Set<EventInfo> replays = new HashSet<>();
        for (int i = 1; i < rows.size(); i++) {
            EventInfo earlier = rows.get(i);
            EventInfo later = rows.get(i - 1);
            if (earlier.state() == EventState.PUBLISHED && earlier.id().equals(later.id())) {
                replays.add(later);
            }
        }
        return replays;
    }
}
