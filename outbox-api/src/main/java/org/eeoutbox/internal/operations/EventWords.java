package org.eeoutbox.internal.operations;

import java.util.OptionalLong;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;

/** Names events and aggregates for operators, who know consumers and channels, but not how parked events are stored. */
public final class EventWords {

    private EventWords() {}

    /**
     * Names an event by its type and its aggregate.
     *
     * @param event an event or a parked copy
     * @return such as {@code order.placed of order 548}
     */
    public static String title(EventInfo event) {
        return event.type() + " of " + event.aggregate().type() + " " + event.plainAggregateId();
    }

    /**
     * Names an aggregate with its channel.
     *
     * @param key as it is stored
     * @return such as {@code order 548 on channel orders for the consumer 'billing'}
     */
    public static String aggregate(AggregateKey key) {
        String channel =
                ParkingChannel.parse(key.channel()).map(ParkingChannel::channel).orElse(key.channel());
        return new AggregateKey(channel, key.type(), key.id()) + forConsumer(key.channel());
    }

    /**
     * Names the consumer whose parked events a channel holds.
     *
     * @param channel as it is stored
     * @return a phrase with a leading space; empty for an ordinary channel
     */
    public static String forConsumer(String channel) {
        return ParkingChannel.parse(channel)
                .map(parked -> " for the consumer '" + parked.consumer() + "'")
                .orElse("");
    }

    /**
     * Checks whether a sequence tells a reader the event's place. One that has started above a floor belongs in the details.
     *
     * @param sequence empty for an unordered event
     * @return whether it counts the aggregate's events from 1
     */
    public static boolean isOrdinal(OptionalLong sequence) {
        return sequence.isPresent() && sequence.getAsLong() <= Sequences.LOWEST_FLOOR;
    }
}
