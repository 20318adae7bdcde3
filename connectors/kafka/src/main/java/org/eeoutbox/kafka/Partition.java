package org.eeoutbox.kafka;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.eeoutbox.internal.connector.Assignment;
import org.jspecify.annotations.Nullable;

/**
 * One owned partition: the records that have been polled and cannot be committed yet, the offset that it expects next, and its
 * last contact with a broker. Acks may come in any order. Times are those of the consumer's clock. Thread-safe.
 */
final class Partition {

    /** One record. */
    static final class Pending {

        private final long offset;
        private final Optional<Integer> epoch;
        private final long bytes;
        private boolean acked;

        private Pending(long offset, Optional<Integer> epoch, long bytes) {
            this.offset = offset;
            this.epoch = epoch;
            this.bytes = bytes;
        }
    }

    private static final long UNKNOWN = -1;

    private final TopicPartition id;
    private final Assignment assignment;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private long bytes;
    private long position = UNKNOWN;

    /** The leader epoch that belongs to the position. An older one would look like a truncation. */
    private Optional<Integer> epoch = Optional.empty();

    private long end = UNKNOWN;
    private final long assignedAt;
    private long contactAt;
    private boolean contacted;
    private Uuid topicId = Uuid.ZERO_UUID;
    private OptionalLong doubtedAt = OptionalLong.empty();

    Partition(TopicPartition id, Assignment assignment, long assignedAt) {
        this.id = id;
        this.assignment = assignment;
        this.assignedAt = assignedAt;
        this.contactAt = assignedAt;
    }

    TopicPartition id() {
        return id;
    }

    Assignment assignment() {
        return assignment;
    }

    /** The same partition, to be read again from its first unacked record. Later acks of this one no longer count. */
    synchronized Partition rewound(Assignment next) {
        Partition successor = new Partition(id, next, assignedAt);
        toCommit().ifPresent(successor::positionIs);
        successor.end = end;
        successor.contactAt = contactAt;
        successor.contacted = contacted;
        successor.topicId = topicId;
        successor.doubtedAt = doubtedAt;
        return successor;
    }

    synchronized Pending add(long offset, Optional<Integer> leaderEpoch, long recordBytes) {
        Pending added = new Pending(offset, leaderEpoch, recordBytes);
        pending.add(added);
        bytes += recordBytes;
        position = offset + 1;
        epoch = leaderEpoch;
        return added;
    }

    synchronized void ack(Pending record) {
        record.acked = true;
        while (!pending.isEmpty() && pending.element().acked) {
            bytes -= pending.remove().bytes;
        }
    }

    /** The consumer's position also passes transaction markers and aborted records. */
    synchronized void positionIs(long offset) {
        if (offset != position) {
            position = offset;
            epoch = Optional.empty();
        }
    }

    synchronized void positionIs(OffsetAndMetadata next) {
        position = next.offset();
        epoch = next.leaderEpoch();
    }

    /** Until it has read a record, its epoch is the one that the previous owner has committed. */
    synchronized void foundCommitted(OffsetAndMetadata found) {
        if (epoch.isEmpty() && found.offset() == position) {
            epoch = found.leaderEpoch();
        }
    }

    /** Empty until the consumer has a position. */
    synchronized OptionalLong next() {
        return position == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(position);
    }

    /** Null if its leader has not answered. */
    synchronized void endIs(@Nullable Long offset) {
        end = offset == null ? UNKNOWN : offset;
    }

    long assignedAt() {
        return assignedAt;
    }

    /** A broker has given its records or its end. */
    synchronized void contacted(long time) {
        contactAt = time - contactAt > 0 ? time : contactAt;
        contacted = true;
    }

    synchronized boolean wasContacted() {
        return contacted;
    }

    /** Before the first contact, the time of its assignment. */
    synchronized long contactAt() {
        return contactAt;
    }

    /** The topic to which its offsets belong; zero while that is unknown. */
    synchronized Uuid topicId() {
        return topicId;
    }

    /** Its topic may have been deleted. Until a later survey has found the same one, it is neither read nor committed. */
    synchronized void doubt(long time) {
        doubtedAt = OptionalLong.of(time);
    }

    synchronized boolean isInDoubt() {
        return doubtedAt.isPresent();
    }

    /** Its topic had this id at that time or later. */
    synchronized void confirm(Uuid found, long time) {
        topicId = found;
        if (doubtedAt.isPresent() && time - doubtedAt.getAsLong() >= 0) {
            doubtedAt = OptionalLong.empty();
        }
    }

    /** The offset after the finished prefix; empty until the consumer has a position. */
    synchronized OptionalLong committable() {
        long offset = pending.isEmpty() ? position : pending.element().offset;
        return offset == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** The same with a leader epoch, by which the next consumer detects that the log has been truncated. */
    synchronized Optional<OffsetAndMetadata> toCommit() {
        Pending first = pending.peek();
        if (first != null) {
            return Optional.of(new OffsetAndMetadata(first.offset, first.epoch, ""));
        }
        return position == UNKNOWN ? Optional.empty() : Optional.of(new OffsetAndMetadata(position, epoch, ""));
    }

    /** Includes acked records behind an unacked one, which the subscriber may still hold. */
    synchronized long bytes() {
        return bytes;
    }

    /** NaN unless both the position and the end are known. */
    synchronized double lag() {
        OptionalLong first = committable();
        return first.isEmpty() || end == UNKNOWN ? Double.NaN : (double) (Math.max(end, position) - first.getAsLong());
    }

    /** False while the position or the end is unknown. */
    synchronized boolean isReadToEnd() {
        return end != UNKNOWN && position >= end;
    }
}
