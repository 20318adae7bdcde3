package org.eeoutbox.relay.ejb;

import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.ReceiverStatus;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.relay.metrics.IncomingMetrics;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.spi.ApplicationLoader;
import org.jspecify.annotations.NullMarked;

/**
 * Collects what is known about the application's incoming channels. Thread-safe.
 *
 * @param configured each channel as its configuration shows it, which a connector's report replaces
 */
@NullMarked
record ReceiverWatch(List<IncomingStatus> configured, List<IncomingChannels> connectors, List<ReceiverStatus> old) {

    static final ReceiverWatch NONE = new ReceiverWatch(List.of(), List.of(), List.of());

    static ReceiverWatch find(List<IncomingStatus> configured, Instance<Object> beans) {
        return new ReceiverWatch(
                configured, own(beans.select(IncomingChannels.class)), own(beans.select(ReceiverStatus.class)));
    }

    /** The WARs of an EAR may see each other's connectors. */
    private static <T> List<T> own(Instance<T> beans) {
        return beans.handlesStream()
                .filter(each -> !ApplicationLoader.isOfAnother(
                        ReceiverWatch.class, each.getBean().getBeanClass().getClassLoader()))
                .map(Instance.Handle::get)
                .toList();
    }

    List<IncomingStatus> statuses() {
        Map<String, IncomingStatus> byName = new TreeMap<>();
        configured.forEach(status -> byName.put(status.channel(), status));
        connectors.forEach(each -> each.statuses().forEach(status -> byName.put(status.channel(), status)));
        old.forEach(each -> each.states().forEach(state -> byName.put(state.channel(), converted(state))));
        return List.copyOf(byName.values());
    }

    private static IncomingStatus converted(ReceiverStatus.State old) {
        IncomingStatus.State state =
                switch (old.condition()) {
                    case WORKING -> IncomingStatus.State.RECEIVING;
                    case FAILING -> IncomingStatus.State.NOT_RECEIVING;
                    case DEAD -> IncomingStatus.State.STOPPED;
                };
        return new IncomingStatus(
                old.channel(), state, Optional.empty(), old.text(), state == IncomingStatus.State.STOPPED, Map.of(), 0);
    }

    Stream<StalledConsumer> stalled() {
        return statuses().stream()
                .filter(status -> status.state().isFailing())
                .map(status -> new StalledConsumer(
                        status.channel(),
                        status.detail(),
                        Optional.empty(),
                        status.since().map(since -> Duration.between(since, Instant.now()))));
    }

    void showMetrics(Meter meter) {
        connectors.forEach(each -> each.listen(new IncomingMetrics(meter, each)));
        IncomingMetrics lags = new IncomingMetrics(meter, new IncomingChannels());
        old.forEach(each -> each.watchLag((channel, topic, partition, lag) ->
                lags.partition(channel, new IncomingStatus.Partition(topic, partition), lag)));
    }

    /** The connectors outlive the meter. */
    void hideMetrics() {
        connectors.forEach(each -> each.listen(IncomingChannels.Listener.NONE));
        old.forEach(each -> each.watchLag((channel, topic, partition, lag) -> {}));
    }
}
