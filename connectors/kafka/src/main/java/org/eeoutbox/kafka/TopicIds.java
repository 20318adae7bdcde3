package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The ids that a channel has seen for its topics, which are the only proof that one was deleted and created again, and the
 * partitions that they had at first. It outlives a consumer. Confined to the polling thread.
 *
 * <p>A running channel reads added partitions and a recreated topic from their beginning, also with {@code latest}, which can
 * repeat records. A node that starts later treats a recreated topic as a new group would.
 */
final class TopicIds {

    private final String channel;
    private final Map<String, Uuid> current = new HashMap<>();
    private final Set<Uuid> deleted = new HashSet<>();
    private final Set<String> recreated = new HashSet<>();
    private @Nullable Map<String, Survey.Topic> atFirst;

    TopicIds(String channel) {
        this.channel = channel;
    }

    void saw(Survey survey) {
        if (atFirst == null && survey.failure() == null) {
            atFirst = survey.topics();
        }
        survey.topics().forEach((name, topic) -> saw(name, topic.id()));
    }

    /** Ignores a deleted topic's id, which a broker with stale metadata may still give. */
    private void saw(String topic, Uuid id) {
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

    /** Whether the partition did not exist when the channel started. */
    boolean wasAdded(TopicPartition id) {
        if (atFirst == null) {
            return false;
        }
        Survey.Topic topic = atFirst.get(id.topic());
        return topic == null || id.partition() >= topic.partitions();
    }
}
