package org.eeoutbox.console;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.internal.relay.RelayStatus.Sample;

/**
 * One point of the overview's lag chart.
 *
 * @param lag empty if nothing was acked, or only events whose lag is not measured. The chart then has a gap, since zero would show
 *     a channel that is stuck as up to date
 */
record LagPoint(Optional<Duration> lag) {

    /** The points of each channel that this node relays, one for each of its samples. */
    static Map<String, List<LagPoint>> byChannel(Queries.Channels overview) {
        Map<String, List<LagPoint>> lines = new TreeMap<>();
        for (Queries.Channel channel : overview.channels()) {
            channel.node()
                    .ifPresent(node -> lines.put(
                            channel.status().name(),
                            node.samples().stream().map(LagPoint::of).toList()));
        }
        return lines;
    }

    private static LagPoint of(Sample sample) {
        return new LagPoint(sample.lag().isZero() ? Optional.empty() : Optional.of(sample.lag()));
    }
}
