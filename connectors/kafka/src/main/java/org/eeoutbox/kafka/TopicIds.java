package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * The ids that a channel has seen for its topics, which are the only proof that one was deleted and created again. It outlives
 * a consumer. Confined to the polling thread.
 */
final class TopicIds {

    private final String channel;
    private final Map<String, Uuid> current = new HashMap<>();
    private final Set<Uuid> deleted = new HashSet<>();
    private final Set<String> recreated = new HashSet<>();

    TopicIds(String channel) {
        this.channel = channel;
    }

    /** Ignores a deleted topic's id, which a broker with stale metadata may still give. */
    void saw(String topic, Uuid id) {
        if (id.equals(Uuid.ZERO_UUID) || deleted.contains(id)) {
            return;
        }
        Uuid former = current.put(topic, id);
        if (former != null && !former.equals(id)) {
            deleted.add(former);
            recreated.add(topic);
            KafkaLog.TOPIC_RECREATED.log(channel, topic);
        }
    }

    /** Zero if it is unknown. */
    Uuid of(String topic) {
        return current.getOrDefault(topic, Uuid.ZERO_UUID);
    }

    boolean isDeleted(Uuid id) {
        return deleted.contains(id);
    }

    boolean wasRecreated(String topic) {
        return recreated.contains(topic);
    }
}
