package org.eeoutbox.relay.node;

import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.relay.stores.StoreRunner;
import org.eeoutbox.spi.Backlog.Standing;

/**
 * Decides from the backlog whether a consumer's failed events are gone. A node is not told when an operator discards one or another
 * node delivers it, and on a quiet channel no later call shows that the consumer works. Never waits for the database.
 */
record StoredFailures(List<ConsumerPlan> plans, BacklogView backlog, StoreRunner stores, DeliveryEngine delivery) {

    /** False if the backlog is unknown, or if the channel does not keep its failed events in the tables. */
    boolean areGone(String channel, String consumer) {
        return plans.stream().anyMatch(plan -> plan.channel().equals(channel) && areGone(plan, consumer));
    }

    private boolean areGone(ConsumerPlan plan, String consumer) {
        String channel = plan.channel();
        String own = Parking.channel(channel, consumer);
        boolean local = plan.source() == ConsumerPlan.Source.LOCAL;
        if (hasEvents(own)) {
            return false;
        }
        if (!plan.settings().parks()) {
            boolean stored = local && plan.settings().onFailure() != OnFailure.SKIP;
            return stored && backlog.of(channel).isPresent() && !hasEvents(channel);
        }
        // An event that could not be parked is retried where it came from.
        boolean retriedAtSource = local
                ? has(channel, all -> all.pending() + all.blocked() + all.quarantined())
                : !delivery.retryAge(channel).isZero();
        return backlog.of(own).isPresent() && !retriedAtSource;
    }

    private boolean hasEvents(String channel) {
        return has(channel, all -> all.pending() + all.waiting() + all.quarantined());
    }

    private boolean has(String channel, ToLongFunction<Standing> count) {
        return Stream.concat(backlog.of(channel).stream(), stores.backlogs(channel))
                .anyMatch(standing -> count.applyAsLong(standing) > 0);
    }
}
