package org.eeoutbox.relay.delivery.call;

import java.time.Instant;
import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.payload.MessageTooLargeException;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.presence.ChannelNodes;
import org.eeoutbox.relay.delivery.presence.MissedEventsMonitor;
import org.eeoutbox.relay.delivery.presence.OtherNodes;
import org.eeoutbox.relay.delivery.presence.OtherReleases;
import org.eeoutbox.relay.delivery.route.Route;
import org.jspecify.annotations.Nullable;

/** Parks one channel's events for the consumers and methods that only other nodes have. Thread-safe. */
public final class CopiesForOthers {

    private final ConsumerChannel channel;
    private final LogLimiter limiter;
    private volatile @Nullable OtherNodes nodes;
    private volatile @Nullable OtherReleases releases;
    private volatile @Nullable MissedEventsMonitor monitor;

    CopiesForOthers(ConsumerChannel channel, LogLimiter limiter) {
        this.channel = channel;
        this.limiter = limiter;
    }

    /** Sets the list of the other nodes. Without one, as in the test kit, the node is alone. */
    public void use(OtherNodes others, MissedEventsMonitor missedEvents) {
        monitor = missedEvents;
        nodes = others;
        releases = others.otherReleases(channel, limiter);
    }

    /** Decides which copies of an event this node has to park. May block if this release does not know the event. */
    public ChannelNodes.Owed owed(Route route) {
        OtherReleases stopped = releases;
        ChannelNodes.Owed owed = owedToRunning(route.event());
        return stopped == null ? owed : stopped.addTo(owed, route);
    }

    private ChannelNodes.Owed owedToRunning(Envelope event) {
        OtherNodes others = nodes;
        return (others == null ? ChannelNodes.NONE : others.running(channel.name())).owed(channel, event);
    }

    /** Tells the monitor of missed events about a delivered event. {@code parked} is null if it has got no copies. */
    void delivered(Envelope event, ChannelNodes.@Nullable Owed parked) {
        MissedEventsMonitor missedEvents = monitor;
        if (missedEvents != null) {
            missedEvents.delivered(channel, event, (parked == null ? owedToRunning(event) : parked).satisfied());
        }
    }

    boolean nodesDiffer() {
        OtherNodes others = nodes;
        return others != null && others.running(channel.name()).differ();
    }

    /** Whether a method that neither this node nor a known one has is gone. Otherwise an unknown node may still have it. */
    boolean knowsOtherNodes() {
        OtherNodes others = nodes;
        return others != null && others.knowsAll(channel.name());
    }

    /** Whether another release of a consumer has had a method for an event since the given time. May block. */
    boolean hadMethod(TypedConsumer consumer, EventMetadata event, Instant since) {
        OtherReleases stopped = releases;
        return stopped != null && stopped.hadMethod(consumer, event, since);
    }

    /** Whether an event may need copies. True if the database fails, which the event's single delivery then reports. */
    public boolean mayOwe(Route route) {
        try {
            return owed(route).hasCopies();
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** Whether a copy must be left to another node, whose version of the consumer has a method for it. Does not block. */
    public boolean isLeftToOtherNode(Recipient consumer, OutboxEvent copy) {
        OtherNodes others = nodes;
        ChannelNodes nodes = others == null ? ChannelNodes.NONE : others.runningOrStopping(channel.name());
        if (!nodes.differ() || ReprocessRequest.isMarked(copy.message().headers())) {
            return false;
        }
        try {
            Envelope event = channel.identify(ParkedCopy.restore(copy.message(), /* followsSkip= */ false));
            return nodes.takesOnlyElsewhere(consumer.name(), channel, event);
        } catch (RuntimeException unreadable) {
            return false; // The copy's delivery will fail, and report the cause.
        }
    }

    /** Warns if a delivered copy has had no call, because the method for which it was parked is gone. */
    void warnIfSkipped(Recipient consumer, OutboxMessage copy, Envelope event) {
        String method = copy.headers().get(ParkedCopy.METHOD);
        if ((ParkedCopy.FOR_OTHER_NODE.equals(method) || (method != null && knowsOtherNodes()))
                && event.metadata().attribute("type").isPresent()
                && consumer.methodFor(event.metadata()).isEmpty()) {
            ConsumerLog.METHOD_GONE.limited(
                    limiter, consumer.name(), null, channel.settings().nameOf(event), channel.name(), consumer.name());
        }
    }

    /**
     * Stores the copies of an event.
     *
     * @param row from which they are made; null for a broker's message
     * @return false if an operator has removed or changed the row
     */
    boolean park(ChannelNodes.Owed owed, Route route, @Nullable OutboxEvent row) {
        return owed.toProcess().stream().allMatch(each -> parkCopy(each, ParkedCopy.METHOD, route, row))
                && owed.toKeepSequence().stream().allMatch(each -> parkCopy(each, ParkedCopy.TAKEN_BY, route, row));
    }

    /** An event that no node can store is only logged, so that it does not hold up this node's consumers. One that a larger heap can store fails. */
    private boolean parkCopy(DescribedConsumer consumer, String purpose, Route route, @Nullable OutboxEvent row) {
        String name = Parking.channel(channel.name(), consumer.name());
        Route.Queue queue = queueToJoin(route, name);
        try {
            OutboxMessage copy = ParkedCopy.of(
                    name, route.event(), queue.aggregate(), Map.entry(purpose, ParkedCopy.FOR_OTHER_NODE));
            return ConsumerParking.parkFor(
                    consumer.inbox(), queue.store(), route.isScheduled() ? ParkedCopy.inTurn(copy) : copy, row);
        } catch (MessageTooLargeException e) {
            throw e;
        } catch (OutboxMessageException e) {
            ConsumerLog.NOT_PARKED_FOR_OTHER_NODE.limited(
                    limiter,
                    name,
                    null,
                    channel.settings().nameOf(route.event()),
                    channel.name(),
                    consumer.name(),
                    String.valueOf(e.getMessage()));
            return true;
        }
    }

    /** An event follows the copies that were parked while its tenant was unknown. */
    private static Route.Queue queueToJoin(Route route, String parkingChannel) {
        for (Route.Queue queue : route.queues()) {
            var key = new AggregateKey(
                    parkingChannel, queue.aggregate().type(), queue.aggregate().id());
            if (!queue.equals(route.home()) && queue.store().parking().get().state(key) != Parking.State.EMPTY) {
                return queue;
            }
        }
        return route.home();
    }
}
