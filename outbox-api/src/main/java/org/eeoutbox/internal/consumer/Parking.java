package org.eeoutbox.internal.consumer;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stores copies of the events that one consumer could not process, as ordinary events on that consumer's parking
 * channel, such as {@code orders@billing}. A thread-safe CDI bean of outbox-jpa. It uses connections of its own,
 * outside any JTA transaction, and throws {@link org.eeoutbox.OutboxStoreException} if the database fails.
 */
@NullMarked
public interface Parking {

    /** Separates the channel from the consumer in the name of a parking channel, such as {@code orders@billing}. */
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
     * The state of an aggregate's queue of parked copies. The queue has the ordered copies that are pending, waiting,
     * or quarantined and not skipped.
     */
    enum State {
        /** The aggregate's queue has no parked copies. */
        EMPTY,
        /** The queue of parked copies is short, and the relay is delivering it. */
        DRAINING,
        /** The queue of parked copies is long, blocked, paused or behind a catch-up, so it will not be empty soon. */
        HELD
    }

    /**
     * Reads whether an aggregate has parked copies, which decides whether its next event can be delivered directly.
     *
     * @param aggregate the aggregate, on the consumer's parking channel
     * @return the state of its queue
     */
    State state(AggregateKey aggregate);

    /**
     * Checks for many aggregates at once that they have no parked copies.
     *
     * @param aggregates the aggregates, all on one consumer's parking channel
     * @return some or all of those whose {@link #state} is {@link State#EMPTY}
     */
    Set<AggregateKey> withoutQueue(Set<AggregateKey> aggregates);

    /**
     * Reads an aggregate's first parked copies.
     *
     * @param aggregate the aggregate, on the consumer's parking channel
     * @param copies the maximum number of copies
     * @return the copies, in the order of the queue
     */
    List<EventOrder> first(AggregateKey aggregate, int copies);

    /**
     * Checks whether an aggregate's parked copies, which are sorted by the producer's sequence, may be waiting for an
     * event.
     *
     * @param aggregate the aggregate, on the consumer's parking channel
     * @param event one of its events
     * @return whether the event precedes the last copy that the same counter has numbered
     */
    boolean hasLater(AggregateKey aggregate, EventOrder event);

    /**
     * Finds out whether an aggregate's next scheduled event has to be parked behind earlier ones.
     *
     * @param aggregate the aggregate, on the consumer's parking channel
     * @return whether it has a copy that was parked with a due time, and has neither succeeded nor failed yet
     */
    boolean hasScheduled(AggregateKey aggregate);

    /**
     * Checks whether a parked copy exists and is undelivered.
     *
     * @param id the id of the copy's row
     * @return whether it is pending, waiting or quarantined
     */
    boolean contains(UUID id);

    /**
     * Checks that no operator has removed or changed an event since it was claimed.
     *
     * @param row as it was claimed
     * @return whether it is pending or waiting, with the same content
     */
    boolean isUnchanged(OutboxEvent row);

    /**
     * Finds out whether the inbox has to process a parked event without its predecessor.
     *
     * @param copy the parked event
     * @param consumer its name in the inbox
     * @return whether the predecessor's copy was skipped or discarded, and no earlier one that could still be processed is parked
     */
    boolean followsSkip(OutboxEvent copy, String consumer);

    /**
     * Finds out whether a parked event has to wait for a catch-up.
     *
     * @param copy the parked event
     * @return whether the request for an earlier, missed event of its aggregate is waiting or quarantined
     */
    boolean followsMissed(OutboxEvent copy);

    /**
     * Finds out whether a new event has to be parked behind a catch-up.
     *
     * @param aggregate the aggregate, on the consumer's parking channel
     * @param event one of its events
     * @return whether the request for an earlier, missed event is waiting or quarantined
     */
    boolean hasEarlierMissed(AggregateKey aggregate, EventOrder event);

    /**
     * Parks a copy of an event and commits, unless the copy exists already. An ordered copy goes behind its aggregate's
     * earlier ones.
     *
     * @param id the id of its row, the same for each delivery
     * @param message the copy, on the consumer's parking channel; if it has a due time, it is due at once, after the
     *     earlier copies that had one
     * @param sorted whether the copy is made unordered if the queue {@linkplain #hasLater has a later one}
     * @param original the row that it is a copy of, which is locked meanwhile; null for a broker's message
     * @return the copy's shard; empty if nothing was parked because the original is not {@linkplain #isUnchanged
     *     unchanged}
     */
    Optional<ShardId> park(UUID id, OutboxMessage message, boolean sorted, @Nullable OutboxEvent original);

    /**
     * Checks whether a consumer has any parked copies.
     *
     * @param channel the consumer's parking channel
     * @return whether it has pending, waiting or quarantined events
     */
    boolean hasCopies(String channel);
}
