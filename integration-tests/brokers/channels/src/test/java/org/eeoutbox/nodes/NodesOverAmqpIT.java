package org.eeoutbox.nodes;

import java.util.Map;

class NodesOverAmqpIT extends ArtemisNodes {
    @Override
    Map<String, String> createDestination() {
        broker.createQueue(destination);
        return Map.ofEntries(
                Map.entry("connector", "smallrye-amqp"),
                Map.entry("host", "127.0.0.1"),
                Map.entry("port", Integer.toString(broker.port())),
                Map.entry("address", destination),
                Map.entry("health-enabled", "false"),
                Map.entry("tracing-enabled", "false"));
    }

    /** SmallRye's connector has prefetched the successors, and delivers them first. */
    @Override
    boolean redeliversInOrder() {
        return false;
    }
}
