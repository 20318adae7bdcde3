package org.eeoutbox.relay.delivery.presence;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.relay.StopTask;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.jspecify.annotations.Nullable;

/**
 * Makes this node and its consumers known to other nodes and to operators, from its start to its stop. It decides when outbox_node,
 * outbox_node_consumer, outbox_subscription and outbox_rollout are written, and what a failure means. Thread-safe.
 *
 * <p>While the nodes have different consumers, each parks copies for those that it lacks. A node that starts then waits
 * until the others know it, so that its consumers miss nothing afterwards. The last node with a consumer delivers the
 * remaining copies before it stops, so that a release that removes the consumer leaves none behind.
 */
public final class Heartbeat {

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final Duration DRAIN_POLL = Duration.ofMillis(200);

    /** A server's pool logs each connection that it cannot open, so a failed write is not repeated at once. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(20);

    /** Shows operators that this node keeps delivering, although a similar consumer of another deployment is paused. */
    private static final Duration BESIDE_FOREIGN_PAUSE = Duration.ofSeconds(5);

    /** How often a node that may not store its description tries again. */
    private static final Duration WHILE_DENIED = Duration.ofMinutes(10);

    private final OwnConsumers own;
    private final Supplier<NodeDirectory> directory;
    private final HeartbeatPoll poll;
    private final OtherNodes nodes;
    private final NodeRecord record;
    private final MissedEventsMonitor missedEvents;
    private final LongSupplier clock;
    private final Renewal subscriptions =
            new Renewal("outbox_subscription", AFTER_FAILURE, /* deliveryNeedsIt= */ false);
    private final Renewal keeping = new Renewal("outbox_subscription", AFTER_FAILURE, /* deliveryNeedsIt= */ true);
    private final Renewal description = new Renewal("outbox_node_consumer", AFTER_FAILURE, /* deliveryNeedsIt= */ true);
    private final Renewal node = new Renewal("outbox_node", Liveness.NODE_RENEWAL, /* deliveryNeedsIt= */ true);
    private final Renewal rollouts = new Renewal("outbox_rollout", AFTER_FAILURE, /* deliveryNeedsIt= */ true);
    private volatile boolean registered;
    private volatile boolean denied;

    /** Reaches no database. */
    public Heartbeat(
            OwnConsumers own,
            Supplier<NodeDirectory> directory,
            Supplier<MissedEvents> gaps,
            HeartbeatPoll poll,
            LongSupplier nanoClock) {
        Set<String> channels =
                own.subscriptions().stream().map(Subscription::channel).collect(Collectors.toSet());
        this.own = own;
        this.directory = directory;
        this.poll = poll;
        this.nodes = poll.nodes();
        this.record = new NodeRecord(nodeId(), () -> directory.get().journal(), channels, nanoClock);
        this.missedEvents = new MissedEventsMonitor(gaps, own.interests(), nodes, nanoClock);
        this.clock = nanoClock;
    }

    /** The id of this run of the node. */
    public UUID nodeId() {
        return own.node().id();
    }

    public NodeRecord record() {
        return record;
    }

    public MissedEventsMonitor missedEvents() {
        return missedEvents;
    }

    /**
     * Takes the place of the first {@link #beat}. During a release, it waits until the other nodes know this one.
     *
     * @throws org.eeoutbox.OutboxConfigurationException if the {@link StartCheck} refuses this node, which then has registered nothing
     */
    public void join() {
        if (!poll.refresh()) {
            return;
        }
        new StartCheck(own.node(), directory.get()).run();
        registered = true;
        register();
        long known = System.nanoTime() + poll.lease().toNanos();
        // The first poll came before this node's description, and so has listed no nodes.
        boolean listed = poll.isExpired() && poll.refresh();
        if (listed && nodes.differ()) {
            ConsumerLog.NODES_DIFFER.log();
            keepIndependent();
            sleepUntil(known);
            missedEvents.startsNow();
        }
        rollouts.every(missedEvents.interval(), missedEvents::check);
    }

    /** Reads the pauses and the other nodes, and renews what is due. May block on the database. */
    public void beat() {
        registered = poll.refresh();
        if (registered) {
            register();
            rollouts.every(missedEvents.interval(), missedEvents::check);
        }
    }

    private void register() {
        subscriptions.every(
                poll.pauses().hasForeignPause() ? BESIDE_FOREIGN_PAUSE : Liveness.CONSUMER_RENEWAL,
                () -> directory.get().register(own.subscriptions()));
        if (!nodes.listsThisNode()) {
            description.every(denied ? WHILE_DENIED : AFTER_FAILURE, () -> denied = !nodes.describe());
        }
        renewNode();
        keepIndependent();
    }

    private void keepIndependent() {
        List<DescribedConsumer> consumers = nodes.toKeep();
        if (!consumers.isEmpty()) {
            keeping.every(Duration.ZERO, () -> directory.get().keep(consumers));
        }
    }

    /** Shows that the node runs, also if its beats are slower than that needs. May block on the database. */
    public void renewNode() {
        if (registered) {
            node.every(Liveness.NODE_RENEWAL, record::refresh);
        }
    }

    /**
     * Delivers the copies that no other node could, if this node stops during a release.
     *
     * @param claimOnlyCopies makes the relays leave all other events
     * @param wakeRelays makes the relays poll, since the server's timers may have stopped
     */
    public void handOver(
            Duration timeout, Runnable claimOnlyCopies, Runnable wakeRelays, Predicate<List<String>> hasCopies) {
        if (timeout.isZero()) {
            return;
        }
        if (poll.isExpired()) {
            // With a slow heartbeat or suspended timers, an idle node may not have noticed the release.
            StopTask.run(this::readNodes);
        }
        if (nodes.differ()) {
            claimOnlyCopies.run();
            StopTask.run(() -> leaveAndDrain(wakeRelays, hasCopies), timeout);
        }
    }

    private void readNodes() {
        try {
            poll.read();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not read the list of nodes.", e);
        }
    }

    /** Leaves before it reads the other nodes, so that of two that stop together, at least one finds itself the last. */
    private void leaveAndDrain(Runnable wakeRelays, Predicate<List<String>> hasCopies) {
        try {
            missedEvents.finish();
            record.stop();
            long known = System.nanoTime() + poll.lease().toNanos();
            poll.read();
            List<String> channels = nodes.onlyHere();
            while (!channels.isEmpty()
                    && !Thread.currentThread().isInterrupted()
                    && (System.nanoTime() - known < 0 || hasCopies.test(channels))) {
                wakeRelays.run();
                sleepUntil(System.nanoTime() + DRAIN_POLL.toNanos());
            }
        } catch (RuntimeException e) {
            // The copies stay, and the status shows them.
            LOG.log(System.Logger.Level.DEBUG, "Could not deliver the events that other nodes have parked.", e);
        }
    }

    /** Records a clean stop. Without a grace period, the report of missed events is left as it is. */
    public void leave(Duration grace) {
        record.stop();
        if (!grace.isZero()) {
            missedEvents.finish();
        }
    }

    private static void sleepUntil(long nanoTime) {
        while (nanoTime - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(nanoTime - System.nanoTime());
        }
    }

    /** When one table is written next. A thread that finds another one writing it does not wait. */
    private final class Renewal {
        private final String table;
        private final Duration afterFailure;
        private final boolean deliveryNeedsIt;
        private final ReentrantLock lock = new ReentrantLock();
        private @Nullable Long triedAt;
        private int failures;

        Renewal(String table, Duration afterFailure, boolean deliveryNeedsIt) {
            this.table = table;
            this.afterFailure = afterFailure;
            this.deliveryNeedsIt = deliveryNeedsIt;
        }

        void every(Duration interval, Runnable write) {
            if (!lock.tryLock()) {
                return;
            }
            try {
                long now = clock.getAsLong();
                if (triedAt == null || now - triedAt >= (failures > 0 ? afterFailure : interval).toNanos()) {
                    triedAt = now;
                    write.run();
                    failures = 0;
                }
            } catch (RuntimeException e) {
                // A first failure may be a race with another node, or the beginning of an outage, which the relay
                // reports.
                if (++failures == 2 && deliveryNeedsIt) {
                    ConsumerLog.HEARTBEAT_NOT_STORED.log(e, table);
                } else {
                    LOG.log(System.Logger.Level.DEBUG, "Could not report this node in " + table + ".", e);
                }
            } finally {
                lock.unlock();
            }
        }
    }
}
