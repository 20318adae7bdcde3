package org.eeoutbox.internal.report;

import java.util.List;
import java.util.UUID;

/**
 * What one run of a node consumes. It never changes, so it is written once and can be cached.
 *
 * @param id new for each run
 * @param application the same for all releases of one application
 * @param consumers those of all channels
 */
public record NodeDescription(UUID id, String application, List<DescribedConsumer> consumers) {

    /**
     * Finds the consumers that divide a channel's events with another node.
     *
     * @param source the channel as that node reads it
     * @return none if this node does not read it, or does so in another group
     */
    public List<DescribedConsumer> competingFor(DescribedConsumer.Source source) {
        return consumers.stream()
                .filter(each -> each.source().competesWith(source))
                .toList();
    }
}
