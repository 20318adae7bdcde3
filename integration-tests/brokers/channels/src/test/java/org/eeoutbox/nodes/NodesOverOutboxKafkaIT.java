package org.eeoutbox.nodes;

import java.util.HashMap;
import java.util.Map;

class NodesOverOutboxKafkaIT extends NodesOverKafkaIT {

    @Override
    Map<String, String> createDestination() {
        Map<String, String> attributes = new HashMap<>(super.createDestination());
        attributes.put("connector", "outbox-kafka");
        return attributes;
    }

    @Override
    boolean redeliversInOrder() {
        return true;
    }
}
