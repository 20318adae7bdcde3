package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.StopTask;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.delivery.crash.NodeRecord;
import org.eeoutbox.relay.delivery.peers.Peers;

/**
 * Makes this node's consumers known to the other nodes, from its start to its stop. Thread-safe.
 *
 * <p>While the nodes have different consumers, each parks copies for those that it lacks. A node that starts then waits
 * until the others know it, so that its consumers miss nothing afterwards. The last node with a consumer delivers the
 * remaining copies before it stops, so that a release that removes the consumer leaves none behind.
 */
final class Membership {

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final Duration DRAIN_POLL = Duration.ofMillis(200);

    private final Peers peers;
    private final Pauses pauses;
    private final NodeRecord record;
    private final LocalChannels local;
    private final LongSupplier clock;
    private volatile Optional<MissedEventsMonitor> missedEvents = Optional.empty();
    private volatile boolean registered;

    Membership(Peers peers, Pauses pauses, NodeRecord record, LocalChannels local, LongSupplier nanoClock) {
        this.peers = peers;
        this.pauses = pauses;
        this.record = record;
        this.local = local;
        this.clock = nanoClock;
    }

    void reportWith(MissedEventsMonitor monitor) {
        missedEvents = Optional.of(monitor);
    }

    Optional<MissedEventsMonitor> missedEvents() {
        return missedEvents;
    }

    /** Registers the node at its start. During a release, that takes the lease's duration. */
    void join() {
        if (!register()) {
            return;
        }
        long known = System.nanoTime() + peers.lease().toNanos();
        if (peers.isExpired() && pauses.refresh(clock.getAsLong()) && peers.differ()) {
            ConsumerLog.NODES_DIFFER.log();
            sleepUntil(known);
            missedEvents.ifPresent(MissedEventsMonitor::startsNow);
        }
        missedEvents.ifPresent(MissedEventsMonitor::checkIfDue);
    }

    /** Reads the pauses and the other nodes, and renews what is due. */
    void heartbeat() {
        if (register()) {
            missedEvents.ifPresent(MissedEventsMonitor::checkIfDue);
        }
    }

    private boolean register() {
        registered = pauses.refresh(clock.getAsLong());
        if (registered) {
            peers.describeIfDue();
            record.refresh();
        }
        return registered;
    }

    /** Shows that the node runs, also if its heartbeat is slower than that needs. */
    void renew() {
        if (registered) {
            record.refresh();
        }
    }

    /**
     * Delivers the copies that no other node could, if this node stops during a release.
     *
     * @param poll makes the relays poll, since the server's timers may have stopped
     */
    void handOver(Duration timeout, Runnable poll) {
        if (timeout.isZero()) {
            return;
        }
        if (peers.isExpired()) {
            // With a slow heartbeat or suspended timers, an idle node may not have noticed the release.
            StopTask.run(this::readPeers);
        }
        if (peers.differ()) {
            local.claimOnlyCopies();
            StopTask.run(() -> leaveAndDrain(poll), timeout);
        }
    }

    private void readPeers() {
        try {
            peers.poll();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not read the list of nodes.", e);
        }
    }

    /** Leaves before it reads the other nodes, so that of two that stop together, at least one finds itself the last. */
    private void leaveAndDrain(Runnable poll) {
        try {
            missedEvents.ifPresent(MissedEventsMonitor::finish);
            record.stop();
            long known = System.nanoTime() + peers.lease().toNanos();
            peers.poll();
            List<String> channels = peers.onlyHere();
            while (!channels.isEmpty()
                    && !Thread.currentThread().isInterrupted()
                    && (System.nanoTime() - known < 0 || local.hasCopies(channels))) {
                poll.run();
                sleepUntil(System.nanoTime() + DRAIN_POLL.toNanos());
            }
        } catch (RuntimeException e) {
            // The copies stay, and the status shows them.
            LOG.log(System.Logger.Level.DEBUG, "Could not deliver the events that other nodes have parked.", e);
        }
    }

    /** Records a clean stop. Without a grace period, the report of missed events is left as it is. */
    void leave(Duration grace) {
        record.stop();
        if (!grace.isZero()) {
            missedEvents.ifPresent(MissedEventsMonitor::finish);
        }
    }

    private static void sleepUntil(long nanoTime) {
        while (nanoTime - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(nanoTime - System.nanoTime());
        }
    }
}
