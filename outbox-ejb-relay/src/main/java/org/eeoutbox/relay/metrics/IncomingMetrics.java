package org.eeoutbox.relay.metrics;

import java.util.function.DoubleSupplier;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;

/** Exports the metrics of one connector's incoming channels. It runs on the connector's threads, and never throws. */
@NullMarked
public record IncomingMetrics(Meter meter, IncomingChannels channels) implements IncomingChannels.Listener {

    @Override
    public void channel(String channel) {
        guarded(() -> meter.gauge(
                Metric.RECEIVING, () -> channels.status(channel).state() == State.RECEIVING ? 1 : 0, channel));
        lost(channel, 0);
    }

    @Override
    public void partition(String channel, Partition partition, DoubleSupplier lag) {
        guarded(() -> meter.gauge(
                Metric.PARTITION_LAG, lag, channel, partition.topic(), Integer.toString(partition.number())));
    }

    @Override
    public void lost(String channel, long offsets) {
        guarded(() -> meter.recorder(Metric.RECORDS_LOST, channel).accept(offsets));
    }

    private static void guarded(Runnable export) {
        try {
            export.run();
        } catch (RuntimeException e) {
            RelayLog.WATCH_FAILED.log(e, "metrics");
        }
    }
}
