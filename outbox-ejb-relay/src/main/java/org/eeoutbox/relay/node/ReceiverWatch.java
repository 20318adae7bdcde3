package org.eeoutbox.relay.node;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.relay.metrics.IncomingMetrics;
import org.eeoutbox.relay.metrics.Meter;

/**
 * Collects what is known about the application's incoming channels. Thread-safe.
 *
 * @param configured each channel as its configuration shows it, which a connector's report replaces
 */
record ReceiverWatch(List<IncomingStatus> configured, List<IncomingChannels> connectors) {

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
