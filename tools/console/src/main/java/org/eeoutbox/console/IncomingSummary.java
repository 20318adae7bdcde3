package org.eeoutbox.console;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.eeoutbox.internal.connector.IncomingStatus;

/**
 * An incoming channel on this node, as the overview shows it.
 *
 * @param lag the sum over the partitions; empty if there is none, or any one's lag is unknown
 */
record IncomingSummary(
        String channel,
        IncomingStatus.State state,
        Optional<Instant> since,
        String detail,
        OptionalLong lag,
        List<Partition> partitions,
        long lost) {

    record Partition(String topic, int partition, OptionalLong lag) {}

    static IncomingSummary of(IncomingStatus status) {
        List<Partition> partitions = status.lags().entrySet().stream()
                .map(each -> new Partition(each.getKey().topic(), each.getKey().number(), known(each.getValue())))
                .sorted(Comparator.comparing(Partition::topic).thenComparingInt(Partition::partition))
                .toList();
        double sum = status.lags().values().stream().reduce(Double::sum).orElse(Double.NaN);
        return new IncomingSummary(
                status.channel(),
                status.state(),
                status.since(),
                status.detail(),
                known(sum),
                partitions,
                status.lost());
    }

    private static OptionalLong known(double lag) {
        return Double.isNaN(lag) ? OptionalLong.empty() : OptionalLong.of((long) lag);
    }
}
