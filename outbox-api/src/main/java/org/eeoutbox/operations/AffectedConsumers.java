package org.eeoutbox.operations;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The consumers that an operation on a channel's events affects. A parked event belongs to one consumer. Any other event is shared by
 * all consumers of its channel, even if it has the error of only one.
 *
 * @param channel where the events are stored, such as {@code orders} or {@code orders@billing}
 * @param consumers the names that nodes have reported for it, sorted, including those of consumers that no longer run; unmodifiable
 * @param complete {@code false} if there may be others, such as a broker's subscribers, or if no node has reported them lately
 * @param explanation the same for an operator, in one or more sentences
 */
@NullMarked
public record AffectedConsumers(String channel, List<String> consumers, boolean complete, String explanation) {

    /**
     * Copies the list.
     *
     * @param channel as above
     * @param consumers any list
     * @param complete as above
     * @param explanation as above
     */
    public AffectedConsumers {
        consumers = List.copyOf(consumers);
    }
}
