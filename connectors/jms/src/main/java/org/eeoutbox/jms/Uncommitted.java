package org.eeoutbox.jms;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.connector.AggregateGate;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one transaction has received, and the decision when to commit it. A commit acks all of them, so the
 * receiver must stop receiving and wait for the last ack. Not thread-safe.
 *
 * <p>Other aggregates overtake a slow call by up to {@code max-unacked} messages, and with a pooled factory for up to half of
 * {@code transaction-timeout}. A message that is redelivered repeatedly ends its transaction, so that no later message follows it
 * to the dead-letter queue. So does the last message that the broker allows in a transaction.
 */
final class Uncommitted {

    /** What the receiver does next. */
    enum Step {
        RECEIVE,
        WAIT,
        COMMIT,
        ROLL_BACK
    }

    private static final int ACKS_PER_COMMIT = 100;
    private static final long COMMIT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long MAX_UNACKED_BYTES = 16L << 20;

    private final AggregateGate<ReceivedMessage> gate = new AggregateGate<>();
    private final int maxUnacked;
    private final int maxMessages;
    private final boolean holdsSuccessors;
    private final LongSupplier nanoClock;
    private final long began;
    private final long receivingNanos;
    private long received;
    private int unacked;
    private long unackedBytes;
    private boolean sealed;
    private boolean nacked;

    /** Since the transaction began, or the last drain was given up. */
    private int acks;

    private long acksSince;
    private boolean draining;
    private long drainDeadline;
    private long drainTimeoutNanos = TimeUnit.SECONDS.toNanos(1);

    /**
     * @param maxMessages how many the broker allows in one transaction, acked or not
     * @param expires whether the settings' transaction timeout applies
     */
    Uncommitted(JmsSettings settings, int maxMessages, boolean expires, LongSupplier nanoClock) {
        this.maxUnacked = settings.maxUnacked;
        this.maxMessages = maxMessages;
        this.holdsSuccessors = settings.holdsSuccessors;
        this.nanoClock = nanoClock;
        this.began = nanoClock.getAsLong();
        this.acksSince = began;
        // If the timeout ended the transaction during a receive(), that message would be acked outside of it.
        this.receivingNanos = expires ? settings.transactionTimeout.toNanos() / 2 : Long.MAX_VALUE;
    }

    /**
     * Each rollback brings all of its messages closer to the dead-letter queue, so a redelivered one ends the transaction.
     * A concurrent channel without nacks makes an exception for the first redelivery, which follows any restart.
     */
    void add(ReceivedMessage message) {
        gate.add(aggregate(message), message);
        received++;
        unacked++;
        unackedBytes += message.size();
        sealed |= received >= maxMessages;
        sealed |= message.deliveries() > (maxUnacked == 1 || holdsSuccessors ? 1 : 2);
    }

    /** The next message for the subscriber. */
    @Nullable
    ReceivedMessage poll() {
        return nacked ? null : gate.poll();
    }

    boolean hasNext() {
        return gate.hasNext();
    }

    void respond(ReceivedMessage message, boolean ack) {
        if (ack) {
            gate.acked(aggregate(message));
            unacked--;
            unackedBytes -= message.size();
            acks++;
        } else {
            nacked = true;
        }
    }

    /** Receives nothing more. */
    void seal() {
        sealed = true;
    }

    /** Drops what the subscriber has not got, which the broker will redeliver. */
    void abandon() {
        nacked = true;
        gate.clear();
    }

    boolean isEmpty() {
        return received == 0;
    }

    boolean isAcked() {
        return unacked == 0;
    }

    /** {@link Step#WAIT} can end with time, as well as with an ack or new demand. */
    Step next() {
        if (nacked) {
            return Step.ROLL_BACK;
        }
        long now = nanoClock.getAsLong();
        if (sealed || now - began >= receivingNanos || isDraining(now)) {
            return isAcked() ? Step.COMMIT : Step.WAIT;
        }
        return unacked < maxUnacked && unackedBytes < MAX_UNACKED_BYTES && !gate.hasNext() ? Step.RECEIVE : Step.WAIT;
    }

    /** A slow call must not stop other aggregates, so a drain is given up. The next one waits twice as long. */
    private boolean isDraining(long now) {
        if (!draining && (acks >= ACKS_PER_COMMIT || (acks > 0 && now - acksSince >= COMMIT_INTERVAL_NANOS))) {
            draining = true;
            drainDeadline = now + drainTimeoutNanos;
        } else if (draining && !isAcked() && now - drainDeadline >= 0) {
            draining = false;
            drainTimeoutNanos *= 2;
            acks = 0;
            acksSince = now;
        }
        return draining;
    }

    private @Nullable String aggregate(ReceivedMessage message) {
        return holdsSuccessors ? AggregateGate.aggregateOf(message) : null;
    }
}
