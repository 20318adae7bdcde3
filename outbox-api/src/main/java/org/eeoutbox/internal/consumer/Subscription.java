package org.eeoutbox.internal.consumer;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A consumer of one channel, as a node reports it so that operators can pause it.
 *
 * @param channel as {@code @Incoming} names it
 * @param consumer the consumer's name
 * @param local whether its events come from the outbox's tables, and not from a broker
 * @param parks whether the channel has {@code on-failure=park}
 */
@NullMarked
public record Subscription(String channel, String consumer, boolean local, boolean parks) {

    /**
     * Names the consumer's parking channel, which also identifies the subscription.
     *
     * @return such as {@code orders@billing}
     */
    public String ownChannel() {
        return Parking.channel(channel, consumer);
    }

    /**
     * Names the channels that no relay claims while the consumer is paused.
     *
     * @return the parking channel, and also the consumed channel if that is local and does not park
     */
    public Set<String> stoppedByPause() {
        return local && !parks ? Set.of(ownChannel(), channel) : Set.of(ownChannel());
    }
}
