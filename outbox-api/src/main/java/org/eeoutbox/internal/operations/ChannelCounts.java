package org.eeoutbox.internal.operations;

import java.util.List;
import java.util.function.Function;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.Count;

/**
 * The counts of a channel together with its consumers' parked events, as the console and outboxctl show them.
 *
 * @param name the channel
 * @param pending events that are ready
 * @param waiting events that wait
 * @param quarantined quarantined events
 * @param blocked blocked aggregates
 */
public record ChannelCounts(String name, Count pending, Count waiting, Count quarantined, Count blocked) {

    /**
     * Adds up rows of the overview.
     *
     * @param name the channel
     * @param rows its own row and its consumers'
     * @return the sums, each capped if one of its parts is
     */
    public static ChannelCounts of(String name, List<ChannelStatus> rows) {
        return new ChannelCounts(
                name,
                sum(rows, ChannelStatus::pending),
                sum(rows, ChannelStatus::waiting),
                sum(rows, ChannelStatus::quarantined),
                sum(rows, ChannelStatus::blocked));
    }

    private static Count sum(List<ChannelStatus> rows, Function<ChannelStatus, Count> figure) {
        List<Count> counts = rows.stream().map(figure).toList();
        return new Count(
                counts.stream().mapToLong(Count::value).sum(), counts.stream().anyMatch(Count::capped));
    }
}
