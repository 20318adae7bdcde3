package org.eeoutbox.internal.consumer;

import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the events that one consumer could not process, as ordinary events of a channel of that consumer's own. A
 * thread-safe CDI bean of outbox-jpa. It uses connections of its own, outside any JTA transaction, and throws
 * {@link org.eeoutbox.OutboxStoreException} if the database fails.
 */
@NullMarked
public interface Parking {

    /** Stands between the two names in a consumer's channel. */
    char SEPARATOR = '@';

    /**
     * Names the channel of a consumer's parked events.
     *
     * @param channel as {@code @Incoming} names it
     * @param consumer the consumer's name
     * @return such as {@code orders@billing}; a name that is too long ends with a hash
     */
    static String channel(String channel, String consumer) {
        String name = channel + SEPARATOR + consumer;
        String hash = String.format(Locale.ROOT, "~%08x", name.hashCode());
        return name.length() <= OutboxMessage.MAX_CHANNEL
                ? name
                : name.substring(0, OutboxMessage.MAX_CHANNEL - hash.length()) + hash;
    }

    /**
     * Finds out whether an aggregate's next event has to be parked too.
     *
     * @param aggregate with the consumer's channel
     * @return whether it has an ordered event that is pending, waiting, or quarantined and not skipped
     */
    boolean holds(AggregateKey aggregate);

    /**
     * Reads the headers of an aggregate's first unpublished event.
     *
     * @param aggregate with the consumer's channel
     * @return empty if there is no such event
     */
    Map<String, String> firstHeaders(AggregateKey aggregate);

    /**
     * Commits an event behind its aggregate's earlier ones, unless it is parked already.
     *
     * @param id the id of its row, the same for each delivery
     * @param message with the consumer's channel
     */
    void park(UUID id, OutboxMessage message);
}
