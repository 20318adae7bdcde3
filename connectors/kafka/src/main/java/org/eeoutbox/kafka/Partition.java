package org.eeoutbox.kafka;

import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;
import org.apache.kafka.common.TopicPartition;
import org.eeoutbox.internal.connector.Assignment;

/** The records of one assignment that have been polled and cannot be committed yet. Acks may come in any order. Thread-safe. */
final class Partition {

    /** One record. */
    static final class Pending {

        private final long offset;
        private final long bytes;
        private boolean acked;

        private Pending(long offset, long bytes) {
            this.offset = offset;
            this.bytes = bytes;
        }
    }

    private static final long UNKNOWN = -1;

    private final TopicPartition id;
    private final Assignment assignment;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private long bytes;
    private long position = UNKNOWN;
    private long end = UNKNOWN;

    Partition(TopicPartition id, Assignment assignment) {
        this.id = id;
        this.assignment = assignment;
    }

    TopicPartition id() {
        return id;
    }

    Assignment assignment() {
        return assignment;
    }

    /** The same partition, to be read again from its first unacked record. Later acks of this one no longer count. */
    synchronized Partition rewound(Assignment next) {
        Partition successor = new Partition(id, next);
        successor.position = committable().orElse(UNKNOWN);
        successor.end = end;
        return successor;
    }

    synchronized Pending add(long offset, long recordBytes) {
        Pending added = new Pending(offset, recordBytes);
        pending.add(added);
        bytes += recordBytes;
        position = offset + 1;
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
        position = offset;
    }

    synchronized void endIs(long offset) {
        end = offset;
    }

    /** The offset after the finished prefix; empty until the consumer has a position. */
    synchronized OptionalLong committable() {
        long offset = pending.isEmpty() ? position : pending.element().offset;
        return offset == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** Includes acked records behind an unacked one, which the subscriber may still hold. */
    synchronized long bytes() {
        return bytes;
    }

    /** NaN until the position is known. */
    synchronized double lag() {
        OptionalLong first = committable();
        return first.isEmpty() ? Double.NaN : (double) (Math.max(end, position) - first.getAsLong());
    }
}
