package org.eeoutbox.spi;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxEvent;

/**
 * The relay's view of the outbox tables. Every method takes a connection of its own, outside any JTA transaction, and
 * gives it back; all are safe for use by several threads unless {@link #forOneThread} says otherwise, and all throw
 * {@link org.eeoutbox.OutboxStoreException} when the database fails.
 */
public interface OutboxStore {

    /**
     * Names the consumers that this relay can call for a stored event, so that operators can ask them to
     * {@linkplain org.eeoutbox.operations.OutboxOperations#reprocess reprocess} one. Called at most once, before {@link #open},
     * and does not reach the database. The relay polls their channels {@code <channel>@<consumer>} also if it has not opened them.
     *
     * @param consumers ignored by default
     */
    default void offer(Collection<ServedConsumer> consumers) {}

    /**
     * Names the event types that the {@linkplain #offer offered} consumers take, so that operators are not left to guess. Called
     * like {@link #offer}.
     *
     * @param types without the consumers that take any type; ignored by default
     */
    default void offerTypes(Map<ServedConsumer, Set<String>> types) {}

    /**
     * Gives the names that the {@linkplain #offer offered} consumers would have had without {@code @Idempotent}, so that a catch-up
     * does not repeat the effects of that time. Called like {@link #offer}.
     *
     * @param names the other names of each idempotent consumer; ignored by default
     */
    default void offerNamesWithoutInbox(Map<ServedConsumer, Set<String>> names) {}

    /**
     * Makes the store ready for a set of channels: checks the schema and registers what it does not know yet. Called
     * once, before any method but {@link #offer}.
     *
     * @param channels all channels that this relay serves
     * @throws org.eeoutbox.OutboxConfigurationException if the tables are not there or do not fit
     */
    void open(Set<String> channels);

    /**
     * Finds the shards that have events to send: unpublished ones, or waiting ones whose time has come. Shards of
     * channels that an operator has paused are left out. One round trip to the database, no lock.
     *
     * @param channels the channels to look at
     * @return those with work, busy or not
     */
    Set<ShardId> pending(Set<String> channels);

    /**
     * Locks a shard and reads what may leave: first waiting events whose time has come, then unpublished ones in order
     * of position. Events behind a failed one of their aggregate are not among them; {@code settle} parks those. The
     * claim holds a database transaction until it is settled or closed, at most for the limits' {@code maxHold}, after
     * which the database may end it.
     *
     * @param shard what to lock
     * @param limits how much to read and how long to hold
     * @return empty if another relay holds the shard or the channel is paused
     */
    Optional<Claim> claim(ShardId shard, Limits limits);

    /**
     * Settles events whose claim has ended. Published ones that are no longer there are passed over; failures count
     * only for events that nobody else has published or tried since. Waits for the shard if it has to change what its
     * aggregates stand at.
     *
     * @param shard where they are
     * @param outcome what became of them
     * @return how many of the published ones were still there
     */
    int settle(ShardId shard, Outcome outcome);

    /**
     * Whether this store knows reservations. If not, another relay may repeat a call that outlasts its claim.
     *
     * @return {@code false} by default
     */
    default boolean canReserve() {
        return false;
    }

    /**
     * Keeps other relays from events that are still being processed after their claim has ended, by postponing them again.
     * {@link #settle} accepts their results although they have moved.
     *
     * @param shard where they are
     * @param running postponements of the kind {@link Failed#RUNNING}
     * @return the ids of the events that nobody has changed or removed meanwhile; by default all
     */
    default Set<UUID> reserve(ShardId shard, Collection<Failed> running) {
        return running.stream().map(each -> each.claimed().event().id()).collect(Collectors.toSet());
    }

    /**
     * Reads how much the database's clients have written. A relay that makes room for them calls this when it opens the store, and a
     * few times a second while it drains a backlog, but never during a claim of the same thread.
     *
     * @return empty if the database does not tell, which is the default
     */
    default Optional<Counters> counters() {
        return Optional.empty();
    }

    /**
     * Running totals, of which only the differences matter.
     *
     * @param transactions the writing transactions of all clients of the database server
     * @param events the events that have been stored in these tables, by any node; it may be too high, but not too low
     */
    record Counters(long transactions, long events) {}

    /**
     * The same store for a thread that claims and settles again and again. Between two calls it may keep what is costly
     * to get anew, such as a connection, until {@link #rest}.
     *
     * @return for use by one thread; this store if it keeps nothing
     */
    default OutboxStore forOneThread() {
        return this;
    }

    /**
     * Gives back what is kept for the thread. To be called several times a second, when there is nothing to do, and at
     * last; the store can be used again after it. Throws nothing.
     */
    default void rest() {}

    /**
     * A consumer that a relay can call.
     *
     * @param channel as {@code @Incoming} names it
     * @param name the consumer's name
     * @param idempotent whether it uses the inbox
     */
    record ServedConsumer(String channel, String name, boolean idempotent) {}

    /**
     * How much one claim may take.
     *
     * @param rows the most events
     * @param bytes stop after the event that reaches this sum of the bytes of payloads and headers
     * @param maxHold the longest that the lock may be held
     */
    record Limits(int rows, long bytes, Duration maxHold) {}

    /** An event as a claim has read it. Made by the store, handed back to it in an {@link Outcome}. */
    interface Claimed {

        /**
         * What to send.
         *
         * @return the event; of an unreadable row only its id, position and aggregate mean something
         */
        OutboxEvent event();

        /**
         * How often the event has failed so far, on all nodes.
         *
         * @return 0 or more
         */
        int attempts();

        /**
         * Whether the event has been tried before, also if that has cost it no attempt.
         *
         * @return by default, whether it has attempts
         */
        default boolean isRetry() {
            return attempts() > 0;
        }

        /**
         * The {@linkplain Failed#kind kind} with which the event was last settled as failed, also if that has cost it no attempt.
         *
         * @return empty if it never was, or if the store does not say
         */
        default Optional<String> errorKind() {
            return Optional.empty();
        }

        /**
         * Whether an operator sends an event once more that was published before.
         *
         * @return {@code false} unless the store says otherwise
         */
        default boolean isReplay() {
            return false;
        }

        /**
         * Why the row cannot be sent.
         *
         * @return what is wrong with it; empty if nothing is
         */
        Optional<RowFault> fault();

        /**
         * Attaches the stack trace that the store may keep with the error, if the result is settled as {@link Failed}.
         *
         * @param stackTrace of any length and content
         * @return the same event; by default this object, without the trace
         */
        default Claimed withStackTrace(String stackTrace) {
            return this;
        }

        /**
         * Names the consumer that the store may keep with the error, if the result is settled as {@link Failed}.
         *
         * @param consumer the name of the consumer that has failed
         * @return the same event; by default this object, without the name
         */
        default Claimed withFailedConsumer(String consumer) {
            return this;
        }
    }

    /**
     * Why a row cannot be sent as it is.
     *
     * @param newer whether a newer release wrote it in a format that this one does not know; otherwise it is broken
     * @param reason what is wrong, without its values
     */
    record RowFault(boolean newer, String reason) {}

    /**
     * An event that failed, through its own fault.
     *
     * @param claimed the event
     * @param counts whether this was one of its attempts
     * @param kind a short name of the kind of error, up to 100 characters
     * @param error what happened, for an operator; of any length and content
     * @param retryAfter when to try again, by the database's clock; empty to give up and put it into quarantine
     * @param hold whether the later events of its aggregate have to wait for it even in quarantine
     */
    record Failed(
            Claimed claimed, boolean counts, String kind, String error, Optional<Duration> retryAfter, boolean hold) {

        /** The kind that {@linkplain OutboxStore#reserve reserves} an event: it has not failed, but is still being processed. */
        public static final String RUNNING = "running";

        /** The kind of an event that waits for a deployment that takes its type. That counts as no attempt. */
        public static final String UNKNOWN_TYPE = "unknown-type";

        /** The kind of an event that is not published, because its tenant has another store. That counts as no attempt. */
        public static final String WRONG_STORE = "wrong-store";

        /** The kind of an event whose consumer has asked to be called again later. That counts as no attempt. */
        public static final String RETRY_AFTER = "retry-after";
    }

    /**
     * What became of claimed events. Those that are in neither list stay as they are.
     *
     * @param published those that the broker has confirmed; with a successor always its predecessors
     * @param failed those that failed
     */
    record Outcome(Collection<Claimed> published, Collection<Failed> failed) {

        /** Nothing has come of anything. */
        public static final Outcome NONE = new Outcome(List.of(), List.of());

        /**
         * Only published events.
         *
         * @param events which
         * @return the outcome
         */
        public static Outcome published(Collection<Claimed> events) {
            return new Outcome(events, List.of());
        }

        /**
         * Whether nothing is to be settled.
         *
         * @return {@code true} if both lists are empty
         */
        public boolean isEmpty() {
            return published.isEmpty() && failed.isEmpty();
        }
    }

    /** A locked shard. Used by one thread at a time, together with the claims that share its transaction. */
    interface Claim extends AutoCloseable {

        /**
         * Locks and reads another shard in the transaction of this claim. The transaction then ends with the last of its
         * claims: until that is settled or closed, nothing counts that another has settled. If the database fails one of
         * them, all have failed.
         *
         * @param shard what to lock; not one of this transaction's
         * @param limits how much to read; the hold goes on as it is
         * @return empty if another relay holds the shard or the channel is paused; this claim then stays as it is
         */
        Optional<Claim> claimAlso(ShardId shard, Limits limits);

        /**
         * What was read.
         *
         * @return the events that may leave, those of each aggregate in order; unmodifiable
         */
        List<Claimed> events();

        /**
         * Whether more events may be waiting behind these.
         *
         * @return {@code true} if a limit ended the reading, or events were read that have to be parked
         */
        boolean more();

        /**
         * Lets the store begin to settle acked events while others of the claim still await their acks. Nothing of that is
         * visible before the transaction ends. If the claim is closed instead of settled, these events may or may not stay.
         *
         * @param acked events that {@link #settle} will get as published; with a successor always its predecessors
         */
        default void settleAhead(Collection<Claimed> acked) {}

        /**
         * Restarts the database's idle timeout for this claim's transaction. A relay calls it while it waits for acks, so that
         * the wait and a short pause of the JVM do not add up to that timeout. The relay still ends the claim within {@code maxHold}.
         */
        default void keepAlive() {}

        /**
         * Takes published events out of the outbox, records failures, parks events behind failed ones, and ends the
         * claim.
         *
         * @param outcome what became of {@link #events()}
         * @return how many of the published ones were still there; a smaller number than given means that another relay
         *     settled them
         */
        int settle(Outcome outcome);

        /** Ends the claim without a change. Does nothing after {@code settle}. */
        @Override
        void close();
    }
}
