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

    /** An aggregate's queue: its ordered copies that are pending, waiting, or quarantined and not skipped. */
    enum State {
        /** There is none. */
        EMPTY,
        /** It is short, and the relay is delivering it. */
        DRAINING,
        /** It is long, blocked or paused. */
        HELD
    }

    /**
     * Finds out whether an aggregate's next event can be delivered directly.
     *
     * @param aggregate with the consumer's channel
     * @return the state of its queue
     */
    State state(AggregateKey aggregate);

    /**
     * Asks for many aggregates at once.
     *
     * @param aggregates with one consumer's channel
     * @return some or all of those whose {@link #state} is {@link State#EMPTY}
     */
    Set<AggregateKey> withoutQueue(Set<AggregateKey> aggregates);

    /**
     * Reads the beginning of an aggregate's queue.
     *
     * @param aggregate with the consumer's channel
     * @param copies at most so many
     * @return in the order of the queue
     */
    List<EventOrder> first(AggregateKey aggregate, int copies);

    /**
     * Finds out whether a queue, which is sorted, may be waiting for an event.
     *
     * @param aggregate with the consumer's channel
     * @param event one of its events
     * @return whether that precedes the queue's last copy from the same counter
     */
    boolean hasLater(AggregateKey aggregate, EventOrder event);

    /**
     * Finds out whether an aggregate's next scheduled event has to be parked behind earlier ones.
     *
     * @param aggregate with the consumer's channel
     * @return whether it has a copy that was parked with a due time, and has neither succeeded nor failed yet
     */
    boolean hasScheduled(AggregateKey aggregate);

    /**
     * Looks for a copy.
     *
     * @param id of its row
     * @return whether it is pending, waiting or quarantined
     */
    boolean contains(UUID id);

    /**
     * Checks that no operator has taken an event from its local consumers.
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
     * Commits a copy, behind its aggregate's earlier ones if it is ordered, unless it is parked already.
     *
     * @param id the id of its row, the same for each delivery
     * @param message with the consumer's channel; if it has a due time, the copy is due at once, after the earlier ones that had one
     * @param sorted whether the copy is made unordered if the queue {@linkplain #hasLater has a later one}
     * @param original the row that it is a copy of, which is locked meanwhile; null for a broker's message
     * @return the copy's shard; empty if nothing was parked because the original is not {@linkplain #isUnchanged unchanged}
     */
    Optional<ShardId> park(UUID id, OutboxMessage message, boolean sorted, @Nullable OutboxEvent original);

    /**
     * Looks for any copies of one consumer.
     *
     * @param channel the consumer's own
     * @return whether it has pending, waiting or quarantined events
     */
    boolean hasCopies(String channel);

    /**
     * Finds out whether some deployment has a consumer.
     *
     * @param channel the consumer's own
     * @return whether a relay has offered it lately; false if the tables are too old to show that
     */
    boolean isOffered(String channel);

    /**
     * Finds the consumers that operators have paused.
     *
     * @return their {@linkplain Subscription#ownChannel own channels}; empty if the tables are too old for pauses
     */
    Optional<Set<String>> paused();

    /**
     * Records that a node has these consumers, and obeys their pauses. The tables must be new enough.
     *
     * @param consumers all of the node's
     */
    void report(List<Subscription> consumers);

    /**
     * Opens the journal of calls in the same tables.
     *
     * @return empty if they are too old
     */
    Optional<CallJournal> journal();
}
