package org.eeoutbox.relay.ejb;

import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.connector.ReceiverStatus;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.relay.metrics.Metric;
import org.eeoutbox.spi.ApplicationLoader;
import org.jspecify.annotations.NullMarked;

/** Collects what the application's connectors report about their incoming channels. Thread-safe. */
@NullMarked
record ReceiverWatch(List<ReceiverStatus> connectors) {

    /** The WARs of an EAR may see each other's connectors. */
    static ReceiverWatch find(Instance<Object> beans) {
        return new ReceiverWatch(beans.select(ReceiverStatus.class)
                .handlesStream()
                .filter(each -> !ApplicationLoader.isOfAnother(
                        ReceiverWatch.class, each.getBean().getBeanClass().getClassLoader()))
                .map(Instance.Handle::get)
                .toList());
    }

    List<ReceiverStatus.State> states() {
        return connectors.stream().flatMap(each -> each.states().stream()).toList();
    }

    Stream<StalledConsumer> stalled() {
        return states().stream()
                .filter(state -> state.condition() != ReceiverStatus.Condition.WORKING)
                .map(state -> new StalledConsumer(state.channel(), state.text(), Optional.empty(), Optional.empty()));
    }

    void showLag(Meter meter) {
        connectors.forEach(each -> each.watchLag((channel, topic, partition, lag) -> {
            try {
                meter.gauge(Metric.PARTITION_LAG, lag, channel, topic, Integer.toString(partition));
            } catch (RuntimeException e) {
                RelayLog.WATCH_FAILED.log(e, "metrics"); // The consumer goes on.
            }
        }));
    }

    /** The connectors outlive the meter. */
    void hideLag() {
        connectors.forEach(each -> each.watchLag((channel, topic, partition, lag) -> {}));
    }
}
