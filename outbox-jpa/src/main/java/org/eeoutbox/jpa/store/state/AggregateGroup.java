package org.eeoutbox.jpa.store.state;

import java.util.List;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.operations.AggregateKey;

/** Aggregates of one type on one channel, whose rows one statement selects. */
public record AggregateGroup(String channel, String type, List<String> ids) {

    public static AggregateGroup of(AggregateKey aggregate) {
        return new AggregateGroup(aggregate.channel(), aggregate.type(), List.of(aggregate.id()));
    }

    public Fragment condition() {
        return Fragment.of("channel = ? AND aggregatetype = ?", channel, type).and(Fragment.in("aggregateid", ids));
    }
}
