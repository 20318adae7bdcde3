package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.eeoutbox.internal.log.Causes;
import org.jspecify.annotations.Nullable;

/**
 * Commits one consumer's offsets, also unchanged ones, because a successful commit proves that it is still in its group. A
 * node that was frozen or cut off learns of its expulsion only later, so its partitions count as its own only for a session
 * timeout after such a proof. A commit proves nothing about the partitions' leaders. Confined to the polling thread, except
 * for {@link #holdsLease}.
 */
final class Commits {

    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Consumer<?, ?> consumer;
    private final LongSupplier clock;
    private final String channel;
    private final boolean enabled;
    private final long intervalNanos;
    private final long leaseNanos;

    /** The partitions that are known to have a committed offset. */
    private final Set<TopicPartition> stored = new HashSet<>();

    private volatile long provenAt;
    private long sentAt;
    private boolean awaitsResponse;
    private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
    private @Nullable Throwable failure;

    Commits(Consumer<?, ?> consumer, ReceiverSettings settings, LongSupplier clock) {
        this.consumer = consumer;
        this.clock = clock;
        this.provenAt = clock.getAsLong();
        this.sentAt = provenAt;
        this.channel = settings.channel();
        this.enabled = settings.commitsOffsets();
        this.intervalNanos = settings.millis("auto.commit.interval.ms").toNanos();
        this.leaseNanos = settings.millis("session.timeout.ms").toNanos();
    }

    boolean holdsLease() {
        return !enabled || clock.getAsLong() - provenAt < leaseNanos;
    }

    /** Whether the group's coordinator has been silent for long enough to report it. */
    boolean isOverdue() {
        // Partitions that stay keep working during a rebalance, which may wait for a dead member.
        boolean silent =
                clock.getAsLong() - provenAt >= OVERDUE_NANOS && !(failure instanceof RebalanceInProgressException);
        return silent || !holdsLease();
    }

    long provenAt() {
        return provenAt;
    }

    /** Why the last commit has failed; null if it has not. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Joining the group is a proof too. */
    void joined(Collection<TopicPartition> added) {
        stored.removeAll(Set.copyOf(added));
        provenAt = clock.getAsLong();
        committed = Map.of();
    }

    void commitIfDue(OwnedPartitions partitions) {
        long now = clock.getAsLong();
        boolean renews = now - sentAt >= Math.min(RENEWAL_NANOS, leaseNanos / 4);
        if (awaitsResponse ? now - sentAt < leaseNanos : !renews && now - sentAt < intervalNanos) {
            return;
        }
        List<Partition> owned = partitions.all();
        Map<TopicPartition, OffsetAndMetadata> offsets = OwnedPartitions.offsets(owned);
        if (!enabled || offsets.isEmpty() || (!renews && offsets.equals(committed))) {
            return;
        }
        sentAt = now;
        try {
            withholdVanished(offsets, owned);
        } catch (RetriableException e) {
            responded(offsets, now, e);
            return;
        }
        if (!offsets.isEmpty()) {
            awaitsResponse = true;
            consumer.commitAsync(offsets, (_, cause) -> responded(offsets, now, cause));
        }
    }

    /**
     * Kafka deletes a group's offsets with their topic, and a commit would succeed in a new one of the same name. But an offset
     * can be missing for other reasons too, so it only puts its partition in doubt.
     */
    private void withholdVanished(Map<TopicPartition, OffsetAndMetadata> offsets, List<Partition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> found = consumer.committed(Set.copyOf(offsets.keySet()), TIMEOUT);
        for (Partition partition : partitions) {
            TopicPartition id = partition.id();
            OffsetAndMetadata offset = found.get(id);
            if (offset != null && !isForeign(id, offset)) {
                stored.add(id);
                partition.foundCommitted(offset);
                partition.toCommit().ifPresent(withEpoch -> offsets.replace(id, withEpoch));
            } else if (offsets.containsKey(id) && stored.remove(id)) {
                partition.doubt(clock.getAsLong());
                offsets.remove(id);
            }
        }
    }

    /**
     * A mirror's offsets have no epoch. After a commit with this cluster's epoch, the client would ignore the mirror's leaders
     * as outdated.
     */
    private boolean isForeign(TopicPartition id, OffsetAndMetadata found) {
        OffsetAndMetadata own = committed.get(id);
        return own != null
                && own.leaderEpoch().isPresent()
                && found.leaderEpoch().isEmpty();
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
        Map<TopicPartition, OffsetAndMetadata> offsets = OwnedPartitions.offsets(partitions);
        if (!enabled || committed.entrySet().containsAll(offsets.entrySet())) {
            return;
        }
        try {
            withholdVanished(offsets, partitions);
            consumer.commitAsync(offsets, (_, cause) -> {
                if (cause != null) {
                    KafkaLog.UNCOMMITTED.log(channel, offsets.keySet(), cause + KafkaLog.rootCause(cause));
                }
            });
            consumer.commitSync(Map.of(), TIMEOUT); // Waits for it.
        } catch (KafkaException e) {
            KafkaLog.UNCOMMITTED.log(channel, offsets.keySet(), e + KafkaLog.rootCause(e));
        }
    }
}
