package org.eeoutbox.lab.brokers;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An application's messaging channels.
 *
 * @param outgoing each publishes to the topic of the same name
 * @param incoming the topic of each incoming channel, whose name also names its subscription
 */
public record Channels(List<String> outgoing, Map<String, String> incoming) {

    /** Subscribes the reader to each outgoing topic. Maps all subscriptions' names to their topics. */
    Map<String, String> subscriptions() {
        Map<String, String> all = new HashMap<>(incoming);
        outgoing.forEach(topic -> all.put(readerSubscription(topic), topic));
        return all;
    }

    static String readerSubscription(String topic) {
        return topic + "-reader";
    }

    /** Gives each channel the common attributes, and its topic and subscription under the connector's names for them. */
    Map<String, String> properties(Map<String, String> common, String topicAttribute, String subscriptionAttribute) {
        Map<String, String> properties = new HashMap<>();
        for (String channel : outgoing) {
            common.forEach((name, value) -> properties.put("mp.messaging.outgoing." + channel + "." + name, value));
        }
        incoming.forEach((channel, topic) -> {
            String prefix = "mp.messaging.incoming." + channel + ".";
            common.forEach((name, value) -> properties.put(prefix + name, value));
            properties.put(prefix + topicAttribute, topic);
            properties.put(prefix + subscriptionAttribute, channel);
        });
        return properties;
    }
}
