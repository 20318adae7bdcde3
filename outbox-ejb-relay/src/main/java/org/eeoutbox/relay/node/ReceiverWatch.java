package org.eeoutbox.relay.node;

import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.relay.metrics.IncomingMetrics;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.spi.ApplicationLoader;

/**
 * Collects what is known about the application's incoming channels. Thread-safe.
 *
 * @param configured each channel as its configuration shows it, which a connector's report replaces
 */
record ReceiverWatch(List<IncomingStatus> configured, List<IncomingChannels> connectors) {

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

    void showMetrics(Meter meter) {
        connectors.forEach(each -> each.listen(new IncomingMetrics(meter, each)));
    }

    /** The connectors outlive the meter. */
    void hideMetrics() {
        connectors.forEach(each -> each.listen(IncomingChannels.Listener.NONE));
    }
}
