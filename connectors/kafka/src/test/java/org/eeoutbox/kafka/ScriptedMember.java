package org.eeoutbox.kafka;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.StatusReporter;

/** A member that owns two partitions with the offsets 40 to 49, on a mock consumer and a clock that the test moves. */
final class ScriptedMember {

    static final TopicPartition FIRST = new TopicPartition("orders", 0);
    static final TopicPartition SECOND = new TopicPartition("orders", 1);
    static final Uuid TOPIC = new Uuid(7, 1);
    static final Uuid SUCCESSOR = new Uuid(7, 2);

    /** What the coordinator has stored. */
    final Map<TopicPartition, OffsetAndMetadata> stored = new HashMap<>();

    final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none") {
        @Override
        public synchronized Map<TopicPartition, OffsetAndMetadata> committed(
                Set<TopicPartition> ids, Duration timeout) {
            return stored;
        }

        @Override
        public synchronized void commitAsync(
                Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            if (commitFailure == null) {
                stored.putAll(offsets);
            }
            if (callback != null) {
                callback.onComplete(offsets, commitFailure);
            }
        }
    };

    final OwnedPartitions partitions = new OwnedPartitions();
    final StatusReporter status;
    final Positions positions;
    final Commits commits;
    final ReceiverState state;
    RuntimeException commitFailure;
    long now;

    ScriptedMember(String attributes) {
        ReceiverSettings settings = ReceiverSettingsTest.settings(attributes);
        status = new IncomingChannels(() -> Instant.EPOCH.plusNanos(now), () -> now).register("orders");
        var channel = new Positions.Channel(settings, partitions, new TopicIds("orders"), status, new HashMap<>());
        positions = new Positions(consumer, channel, () -> now, () -> Instant.EPOCH);
        commits = new Commits(consumer, settings, () -> now);
        state = new ReceiverState(settings, partitions, status, () -> now);
        consumer.assign(List.of(FIRST, SECOND));
        consumer.updateBeginningOffsets(Map.of(FIRST, 40L, SECOND, 40L));
        consumer.updateEndOffsets(Map.of(FIRST, 50L, SECOND, 50L));
        consumer.seek(SECOND, 45);
        assign(FIRST);
        assign(SECOND);
    }

    Partition assign(TopicPartition id) {
        Partition partition = new Partition(id, new Assignment(), now);
        partitions.put(partition);
        return partition;
    }

    Partition first() {
        return partitions.get(FIRST);
    }

    void pass(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
    }

    /** One that begins now, and in which only the given partitions' leaders answer. */
    Survey survey(Uuid id, TopicPartition... answering) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        List.of(answering).forEach(each -> ends.put(each, 50L));
        var topic = new Survey.Topic(id, 2, Map.of(0, "one:9092", 1, "two:9092"));
        return new Survey(now, Map.of("orders", topic), Set.of(), ends, null);
    }

    /** Returns the partitions that have to start over. */
    List<TopicPartition> apply(Survey survey) {
        state.surveyed(survey);
        return positions.apply(survey);
    }
}
