package org.eeoutbox.kafka;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What the brokers have answered about a channel's topics. It is evidence only for what happened before it began.
 *
 * @param startedAt on the consumer's clock
 * @param topics those that exist, by name
 * @param missing those that the channel names and that do not exist
 * @param ends of the owned partitions whose leader has answered
 * @param failure why nothing is known about some or all of the topics
 */
record Survey(
        long startedAt,
        Map<String, Topic> topics,
        Set<String> missing,
        Map<TopicPartition, Long> ends,
        @Nullable Throwable failure) {

    /**
     * One topic.
     *
     * @param id zero if the broker has no topic ids, as before Kafka 2.8
     * @param leaders the address of each partition's leader, if it has one
     */
    record Topic(Uuid id, int partitions, Map<Integer, String> leaders) {}

    static Survey failed(long startedAt, Throwable failure) {
        return new Survey(startedAt, Map.of(), Set.of(), Map.of(), failure);
    }

    Survey withEnds(Map<TopicPartition, Long> found) {
        return new Survey(startedAt, topics, missing, found, failure);
    }

    boolean beganAfter(long time) {
        return startedAt - time >= 0;
    }

    @Nullable
    String leader(TopicPartition id) {
        Topic topic = topics.get(id.topic());
        return topic == null ? null : topic.leaders().get(id.partition());
    }
}
