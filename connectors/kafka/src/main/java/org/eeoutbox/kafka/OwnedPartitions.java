package org.eeoutbox.kafka;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a channel owns, and their shares of its 16 MiB. One thread changes it, and any may read.
 *
 * <p>A blocked partition is paused before it fills that memory, so the others continue.
 */
final class OwnedPartitions {

    /** The most that is kept of one poll, apart from its last record. */
    static final long POLL_BYTES = 4L << 20;

    private static final long SHARED_BYTES = (16L << 20) - POLL_BYTES;

    /**
     * Covers the objects around a record. It also keeps a channel below the 10,000 unacked messages at which a typed consumer
     * stops requesting, which would let a few blocked partitions stop the others.
     */
    private static final long RECORD_OVERHEAD = 2048;

    private final Map<TopicPartition, Partition> owned = new ConcurrentHashMap<>();

    void put(Partition partition) {
        owned.put(partition.id(), partition);
    }

    @Nullable
    Partition get(TopicPartition id) {
        return owned.get(id);
    }

    Set<TopicPartition> ids() {
        return Set.copyOf(owned.keySet());
    }

    List<Partition> all() {
        return List.copyOf(owned.values());
    }

    List<Partition> remove(Collection<TopicPartition> ids) {
        return ids.stream().map(owned::remove).filter(Objects::nonNull).toList();
    }

    /** A partition may hold as much as is still free. So one that is blocked takes about half, and the others go on. */
    Set<TopicPartition> full() {
        long free = SHARED_BYTES
                - owned.values().stream().mapToLong(Partition::bytes).sum();
        return owned.values().stream()
                .filter(partition -> partition.bytes() >= free)
                .map(Partition::id)
                .collect(Collectors.toSet());
    }

    Set<TopicPartition> inDoubt() {
        return owned.values().stream()
                .filter(Partition::isInDoubt)
                .map(Partition::id)
                .collect(Collectors.toSet());
    }

    /** What may be committed. */
    static Map<TopicPartition, OffsetAndMetadata> offsets(List<Partition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        partitions.stream()
                .filter(partition -> !partition.isInDoubt())
                .forEach(partition -> partition.toCommit().ifPresent(offset -> offsets.put(partition.id(), offset)));
        return offsets;
    }

    /** Reading the headers also detaches them from the buffer of their whole fetch. */
    static long bytesOf(ConsumerRecord<?, ?> record) {
        long bytes =
                RECORD_OVERHEAD + Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        for (Header header : record.headers()) {
            byte[] value = header.value();
            bytes += header.key().length() + (value == null ? 0 : value.length);
        }
        return bytes;
    }
}
