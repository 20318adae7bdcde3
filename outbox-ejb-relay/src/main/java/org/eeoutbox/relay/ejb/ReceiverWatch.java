package org.eeoutbox.relay.ejb;

import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus;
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
record ReceiverWatch(List<IncomingStatus> configured, List<IncomingChannels> connectors) {

    static final ReceiverWatch NONE = new ReceiverWatch(List.of(), List.of());

    /** The WARs of an EAR may see each other's connectors. */
    static ReceiverWatch find(List<IncomingStatus> configured, Instance<Object> beans) {
        List<IncomingChannels> own = beans.select(IncomingChannels.class)
                .handlesStream()
                .filter(each -> !ApplicationLoader.isOfAnother(
                        ReceiverWatch.class, each.getBean().getBeanClass().getClassLoader()))
                .map(Instance.Handle::get)
                .toList();
        return new ReceiverWatch(configured, own);
    }

    List<IncomingStatus> statuses() {
        Map<String, IncomingStatus> byName = new TreeMap<>();
        configured.forEach(status -> byName.put(status.channel(), status));
        connectors.forEach(each -> each.statuses().forEach(status -> byName.put(status.channel(), status)));
        return List.copyOf(byName.values());
    }

    Stream<StalledConsumer> stalled() {
        return statuses().stream()
                .filter(status -> status.state().isFailing())
                .map(status -> new StalledConsumer(status.channel(), status.detail(), Optional.empty(), status.age()));
    }

    void showMetrics(Meter meter) {
        connectors.forEach(each -> each.listen(new IncomingMetrics(meter, each)));
    }

    /** The connectors outlive the meter. */
    void hideMetrics() {
        connectors.forEach(each -> each.listen(IncomingChannels.Listener.NONE));
    }
}
