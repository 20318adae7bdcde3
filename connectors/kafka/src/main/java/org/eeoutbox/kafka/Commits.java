package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.eeoutbox.internal.log.Causes;
import org.jspecify.annotations.Nullable;

/**
 * Commits one consumer's offsets, also unchanged ones, because a successful commit proves that it is still in its group. A
 * node that was frozen or cut off learns of its expulsion only later, so its partitions count as its own only for a session
 * timeout after such a proof. Confined to the polling thread, except for {@link #holdsLease}.
 */
final class Commits {

    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Consumer<?, ?> consumer;
    private final String channel;
    private final boolean enabled;
    private final long intervalNanos;
    private final long leaseNanos;

    /** The partitions that are known to have a committed offset. */
    private final Set<TopicPartition> stored = new HashSet<>();

    private volatile long provenAt = System.nanoTime();
    private long sentAt = provenAt;
    private boolean awaitsResponse;
    private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
    private @Nullable Throwable failure;

    Commits(Consumer<?, ?> consumer, ReceiverSettings settings) {
        this.consumer = consumer;
        this.channel = settings.channel();
        this.enabled = settings.commitsOffsets();
        this.intervalNanos = settings.millis("auto.commit.interval.ms").toNanos();
        this.leaseNanos = settings.millis("session.timeout.ms").toNanos();
    }

    boolean holdsLease() {
        return !enabled || System.nanoTime() - provenAt < leaseNanos;
    }

    /** Whether the group's coordinator has been silent for long enough to report it. */
    boolean isOverdue() {
        // Partitions that stay keep working during a rebalance, which may wait for a dead member.
        boolean silent =
                System.nanoTime() - provenAt >= OVERDUE_NANOS && !(failure instanceof RebalanceInProgressException);
        return silent || !holdsLease();
    }

    /** Why the last commit has failed; null if it has not. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Joining the group is a proof too. */
    void joined(Collection<TopicPartition> added) {
        stored.removeAll(Set.copyOf(added));
        provenAt = System.nanoTime();
        committed = Map.of();
    }

    /** Without commits, another response is the only sign that Kafka is reachable. */
    void brokersResponded() {
        if (!enabled) {
            provenAt = System.nanoTime();
        }
    }

    /** Returns the partitions that it has left out because their topic was deleted. Their positions mean nothing now. */
    Set<TopicPartition> commitIfDue(Partitions partitions) {
        long now = System.nanoTime();
        boolean renews = now - sentAt >= Math.min(RENEWAL_NANOS, leaseNanos / 4);
        if (awaitsResponse ? now - sentAt < leaseNanos : !renews && now - sentAt < intervalNanos) {
            return Set.of();
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = Partitions.offsets(partitions.all());
        if (!enabled || offsets.isEmpty() || (!renews && offsets.equals(committed))) {
            return Set.of();
        }
        sentAt = now;
        Set<TopicPartition> deleted;
        try {
            deleted = deletedAmong(offsets.keySet());
        } catch (RetriableException e) {
            responded(offsets, now, e);
            return Set.of();
        }
        stored.removeAll(deleted);
        offsets.keySet().removeAll(deleted);
        if (!offsets.isEmpty()) {
            awaitsResponse = true;
            consumer.commitAsync(offsets, (unused, cause) -> responded(offsets, now, cause));
        }
        return deleted;
    }

    /**
     * Kafka deletes a group's offsets with their topic. That is a consumer's only sure sign of it: commits name the topic, and
     * would succeed in a new one of the same name.
     */
    private Set<TopicPartition> deletedAmong(Set<TopicPartition> ids) {
        Map<TopicPartition, OffsetAndMetadata> found = consumer.committed(Set.copyOf(ids), TIMEOUT);
        Set<TopicPartition> deleted = new HashSet<>();
        for (TopicPartition id : ids) {
            if (found.get(id) != null) {
                stored.add(id);
            } else if (stored.contains(id)) {
                deleted.add(id);
            }
        }
        return deleted;
    }

    private void responded(
            Map<TopicPartition, OffsetAndMetadata> offsets, long requestedAt, @Nullable Exception cause) {
        awaitsResponse = false;
        failure = cause == null ? null : Causes.of(cause).reduce(cause, (outer, inner) -> inner);
        if (cause == null) {
            committed = offsets;
            stored.addAll(offsets.keySet());
            provenAt = requestedAt - provenAt > 0 ? requestedAt : provenAt;
        }
    }

    /**
     * Blocks, so that the partitions' next owner finds the offsets. Tries once: the partitions of a deleted topic are revoked
     * too, and a retry could commit their offsets into a new topic of the same name.
     */
    void commitLast(List<Partition> partitions) {
        try {
            tryCommitLast(partitions);
        } catch (InterruptException e) {
            // Open Liberty interrupts an application's threads once while it stops, which is when this commit is due.
            Thread.interrupted();
            tryCommitLast(partitions);
        }
    }

    private void tryCommitLast(List<Partition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> offsets = Partitions.offsets(partitions);
        if (!enabled || committed.entrySet().containsAll(offsets.entrySet())) {
            return;
        }
        try {
            offsets.keySet().removeAll(deletedAmong(offsets.keySet()));
            consumer.commitAsync(offsets, (unused, cause) -> {
                if (cause != null) {
                    KafkaLog.UNCOMMITTED.log(channel, offsets.keySet(), cause.toString());
                }
            });
            consumer.commitSync(Map.of(), TIMEOUT); // Waits for it.
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            KafkaLog.UNCOMMITTED.log(channel, offsets.keySet(), e.toString());
        }
    }
}
