package org.eeoutbox.jpa.operations.erase;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.jpa.store.state.AggregateGroup;
import org.eeoutbox.operations.AggregateKey;

/** An aggregate with the number of its rows that are to be erased. */
record CountedAggregate(AggregateKey key, long rows) {

    /**
     * Combines small aggregates into groups that one step erases completely. A larger aggregate stays alone, so that its steps
     * can follow an index.
     */
    static List<AggregateGroup> group(List<CountedAggregate> aggregates) {
        List<AggregateGroup> groups = new ArrayList<>();
        Map<List<String>, List<CountedAggregate>> byChannelAndType = new HashMap<>();
        for (CountedAggregate each : aggregates) {
            byChannelAndType
                    .computeIfAbsent(List.of(each.key.channel(), each.key.type()), absent -> new ArrayList<>())
                    .add(each);
        }
        for (List<CountedAggregate> alike : byChannelAndType.values()) {
            int next = 0;
            while (next < alike.size()) {
                AggregateKey first = alike.get(next).key;
                List<String> ids = new ArrayList<>();
                long rows = 0;
                do {
                    ids.add(alike.get(next).key.id());
                    rows += alike.get(next++).rows;
                } while (next < alike.size() && rows + alike.get(next).rows < AggregateRows.STEP);
                groups.add(new AggregateGroup(first.channel(), first.type(), ids));
            }
        }
        return groups;
    }
}
