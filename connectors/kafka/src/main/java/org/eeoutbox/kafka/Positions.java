package org.eeoutbox.kafka;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.StatusReporter;

/**
 * Decides where a partition is read if it has no offset, or one that the broker lacks. Kafka's client would move on without
 * telling its caller, so it runs with {@code auto.offset.reset=none}, and the channel's value is applied here. Gaps from
 * compaction and transactions never get here, since their offsets are in range. Confined to the polling thread.
 *
 * <p>After an unclean leader election, reading continues where the two logs diverge, even on a node that starts later. The
 * divergence goes undetected between a nack and the partition's next record, and with kafka-clients 3.9 at an offset that follows
 * a transaction marker.
 */
final class Positions {

    /** What outlives one consumer. */
    record Channel(
            ReceiverSettings settings,
            OwnedPartitions partitions,
            TopicIds topics,
            StatusReporter status,
            Map<TopicPartition, Former> former) {}

    /** Where a failed consumer was. Its successor goes on there if no offset has been committed. */
    record Former(OffsetAndMetadata position, Uuid topicId) {}

    /** The offset is the one that was out of range, if the partition had one. */
    private record Reset(OptionalLong from, boolean toBeginning) {}

    private static final String BY_DURATION = "by_duration:";
    private static final Duration LOOKUP = Duration.ofSeconds(2);

    private final Consumer<?, ?> consumer;
    private final Channel channel;
    private final LongSupplier clock;
    private final InstantSource wallClock;
    private final String policy;

    /** The partitions whose new position is not known yet. */
    private final Map<TopicPartition, Reset> resets = new HashMap<>();

    Positions(Consumer<?, ?> consumer, Channel channel, LongSupplier clock, InstantSource wallClock) {
        this.consumer = consumer;
        this.channel = channel;
        this.clock = clock;
        this.wallClock = wallClock;
        this.policy = channel.settings().resolved(ReceiverSettings.OFFSET_RESET);
    }

    /** These must be paused, or their first records would hide where the reset has led. */
    Set<TopicPartition> resetting() {
        return resets.keySet();
    }

    void forget(TopicPartition id) {
        resets.remove(id);
    }

    void handOver(List<Partition> owned) {
        for (Partition each : owned) {
            each.toCommit().ifPresent(next -> channel.former().put(each.id(), new Former(next, each.topicId())));
        }
    }

    /** Handles what the consumer has thrown. Rethrows it if the channel's policy is {@code none}. */
    void reset(InvalidOffsetException problem) {
        for (TopicPartition id : problem.partitions()) {
            Partition partition = channel.partitions().get(id);
            if (partition == null) {
                continue;
            }
            if (problem instanceof OffsetOutOfRangeException range) {
                outOfRange(partition, range);
            } else if (partition.next().isPresent() && !resets.containsKey(id)) {
                // With the consumer protocol, a lookup can report a missing offset after an earlier one has.
                consumer.seek(id, partition.next().getAsLong());
            } else if (!resume(partition)) {
                begin(partition, OptionalLong.empty(), problem);
            }
        }
    }

    /** The topic may have been replaced meanwhile, so the partition waits for a survey. */
    private boolean resume(Partition partition) {
        Former former = channel.former().remove(partition.id());
        if (former == null || channel.topics().isDeleted(former.topicId())) {
            return false;
        }
        // A group assigns before a survey. With a deleted topic's epoch, the client would ignore the new topic's
        // leader.
        OffsetAndMetadata position = channel.settings().group().isPresent()
                ? new OffsetAndMetadata(former.position().offset())
                : former.position();
        consumer.seek(partition.id(), position);
        partition.positionIs(position);
        partition.confirm(former.topicId(), clock.getAsLong());
        partition.doubt(clock.getAsLong());
        return true;
    }

    private void outOfRange(Partition partition, OffsetOutOfRangeException problem) {
        TopicPartition id = partition.id();
        long offset = problem.offsetOutOfRangePartitions().getOrDefault(id, 0L);
        OffsetAndMetadata divergent = problem instanceof LogTruncationException truncation
                ? truncation.divergentOffsets().get(id)
                : null;
        if (divergent == null || policy.equals("none")) {
            begin(partition, OptionalLong.of(offset), problem);
        } else {
            consumer.seek(id, divergent);
            moved(partition, offset, divergent.offset());
        }
    }

    private void begin(Partition partition, OptionalLong from, InvalidOffsetException problem) {
        TopicPartition id = partition.id();
        if (fromBeginning(id)) {
            consumer.seekToBeginning(List.of(id));
            if (from.isEmpty()) {
                return;
            }
        } else if (policy.equals("none")) {
            throw problem;
        } else {
            consumer.seekToEnd(List.of(id));
        }
        if (resets.putIfAbsent(id, new Reset(from, fromBeginning(id))) == null
                && !channel.topics().of(id.topic()).equals(Uuid.ZERO_UUID)) {
            partition.doubt(clock.getAsLong());
        }
    }

    /** All records of a recreated topic are new, whatever the policy says, and those of an added partition are the latest. */
    private boolean fromBeginning(TopicPartition id) {
        return policy.equals("earliest")
                || channel.topics().wasRecreated(id.topic())
                || (policy.equals("latest") && channel.topics().wasAdded(id));
    }

    /** Returns the partitions whose positions belong to a deleted topic. */
    List<TopicPartition> apply(Survey survey) {
        TopicIds topics = channel.topics();
        topics.saw(survey);
        List<TopicPartition> outdated = new ArrayList<>();
        for (Partition partition : channel.partitions().all()) {
            TopicPartition id = partition.id();
            if (topics.isDeleted(partition.topicId())) {
                outdated.add(id);
            } else if (survey.beganAfter(partition.assignedAt())) {
                partition.endIs(survey.ends().get(id));
                if (survey.topics().containsKey(id.topic())) {
                    partition.confirm(topics.of(id.topic()), survey.startedAt());
                }
                if (survey.ends().containsKey(id)) {
                    partition.contacted(survey.startedAt());
                }
            }
        }
        return outdated;
    }

    /** Reads the consumer's positions, which also pass transaction markers and aborted records. Waits for none. */
    void update() {
        for (Partition partition : channel.partitions().all()) {
            try {
                if (!partition.isInDoubt()) {
                    update(partition);
                }
            } catch (InvalidOffsetException e) {
                reset(e);
            } catch (RetriableException e) {
                // The position stays unknown, and so does the lag.
            }
        }
    }

    private void update(Partition partition) {
        TopicPartition id = partition.id();
        long position = consumer.position(id, Duration.ZERO);
        channel.former().remove(id);
        Reset reset = resets.get(id);
        if (reset == null) {
            partition.positionIs(position);
        } else if (!reset.toBeginning() && fromBeginning(id)) {
            // The topic has turned out to be a new one.
            resets.remove(id);
            consumer.seekToBeginning(List.of(id));
        } else {
            long next =
                    !reset.toBeginning() && policy.startsWith(BY_DURATION) ? seekByDuration(id, position) : position;
            resets.remove(id);
            moved(partition, reset.from().orElse(next), next);
        }
    }

    /** It blocks, but the partition's leader has just given its end. */
    private long seekByDuration(TopicPartition id, long end) {
        Duration age = Duration.parse(policy.substring(BY_DURATION.length()));
        long since = Math.max(0, wallClock.instant().minus(age).toEpochMilli());
        OffsetAndTimestamp first =
                consumer.offsetsForTimes(Map.of(id, since), LOOKUP).get(id);
        long offset = first == null ? end : first.offset();
        consumer.seek(id, offset);
        return offset;
    }

    private void moved(Partition partition, long from, long to) {
        TopicPartition id = partition.id();
        partition.positionIs(to);
        if (to > from) {
            channel.status().lost(new IncomingStatus.Partition(id.topic(), id.partition()), from, to);
        } else if (to < from) {
            KafkaLog.TRUNCATED.log(channel.settings().channel(), from, id, to);
        }
    }
}
