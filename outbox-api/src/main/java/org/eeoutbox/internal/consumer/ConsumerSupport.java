package org.eeoutbox.internal.consumer;

import java.lang.reflect.Type;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.ValueShape;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the delivery to consumers needs from the inbox. A thread-safe CDI bean of outbox-jpa. */
@NullMarked
public interface ConsumerSupport extends ReadChecks {

    /**
     * Reads a message of any connector.
     *
     * @param message a Reactive Messaging {@code Message}
     * @return the message's event; an unreadable structured-mode CloudEvent stays as it was received
     */
    Envelope read(Object message);

    /**
     * Reads JSON by the rules with which capture writes it.
     *
     * @param payload JSON in UTF-8
     * @param type what to create
     * @return the object
     */
    Object fromJson(byte[] payload, Type type);

    /**
     * Describes how {@link #fromJson} reads a class.
     *
     * @param type the consumer's class
     * @return the same shape at each call
     */
    default ValueShape shapeOf(Type type) {
        return ValueShape.ANY;
    }

    /**
     * Advances a consumer's inbox sequence past an event that none of its methods accepts, which would otherwise look
     * like a gap.
     *
     * @param event the event
     * @param channel as {@code @Incoming} names it
     * @param consumer the name in {@code @Idempotent}
     */
    void skip(EventMetadata event, String channel, String consumer);

    /**
     * Checks, without a query, whether the inbox tracks an event's order, so that {@link #skip} has anything to write.
     *
     * @param event the event
     * @param consumer the name in {@code @Idempotent}
     * @return whether the event has a sequence, and the consumer does not ignore the order
     */
    boolean checksOrder(EventMetadata event, String consumer);

    /**
     * Finds out whether the inbox fails a consumer's events until their predecessors have been processed.
     *
     * @param consumer the name in {@code @Idempotent}
     * @return whether it has {@code order=reject}
     */
    boolean rejectsGaps(String consumer);

    /**
     * Checks whether a consumer has already processed an event, in a separate transaction that changes nothing.
     *
     * @param event the event
     * @param channel as {@code @Incoming} names it
     * @param consumer the name in {@code @Idempotent}
     * @return whether the event would be ignored as a duplicate
     */
    boolean hasProcessed(EventMetadata event, String channel, String consumer);

    /**
     * Makes an event's successors wait for it, also if the inbox has seen no event of its aggregate.
     *
     * @param event an event that has not been processed
     * @param channel as {@code @Incoming} names it
     * @param consumer the name in {@code @Idempotent}
     */
    void expect(EventMetadata event, String channel, String consumer);

    /**
     * Advances a consumer's order check past an event that is dropped, whatever is missing before it.
     *
     * @param event the event
     * @param channel as {@code @Incoming} names it
     * @param consumer the name in {@code @Idempotent}
     */
    void drop(EventMetadata event, String channel, String consumer);

    /**
     * Counts a failure that occurred before the consumer was called.
     *
     * @param consumer the name in {@code @Idempotent}
     */
    void failed(String consumer);

    /**
     * Rolls back a transaction that a consumer has left on this thread.
     *
     * @return whether there was one
     */
    boolean resetTransaction();

    /**
     * Keeps the server from ending this thread's next transactions before a call times out. {@link #resetTransaction}
     * undoes it.
     *
     * @param timeout the call's timeout
     */
    default void extendTransactions(Duration timeout) {}

    /** Returns to their pools the connections that this thread has closed outside a transaction, if the server still holds them. */
    default void releaseConnections() {}

    /**
     * Runs a call in the thread's transaction, or in a new one.
     *
     * @param call the work; any exception causes a rollback
     * @return its result
     * @throws Exception if the call or the commit fails
     */
    default @Nullable Object inTransaction(Callable<@Nullable Object> call) throws Exception {
        return call.call();
    }

    /**
     * Runs a batch in a new transaction. Whatever the batch throws rolls that back, and is thrown here.
     *
     * @param batch stores its events in the inbox, calls the consumer, and tells whether the transaction is to commit
     * @return whether it has committed
     */
    boolean share(Predicate<SharedTransaction> batch);

    /**
     * Classifies an SQL error, which may come from any database that a consumer uses.
     *
     * @param error one exception, whose causes are not considered
     * @return the kind of error
     */
    DatabaseError classify(SQLException error);

    /**
     * Unwraps a structured-mode CloudEvent that {@link #read} could not, perhaps after a repair.
     *
     * @param event any event
     * @return the event unchanged, unless its payload is still a CloudEvents envelope
     * @throws org.eeoutbox.OutboxMessageException if it is unreadable
     */
    Envelope unwrap(Envelope event);

    /**
     * Distinguishes the application's own events from those of other deployments on the same tables.
     *
     * @param channel the event's channel
     * @param message its content
     * @return whether this deployment has fired or appended such an event since it started
     */
    boolean hasFired(String channel, OutboxMessage message);

    /**
     * Probes the data source of the outbox's persistence unit. Blocks while its pool is exhausted.
     *
     * @return whether it supplies a working connection to a database that is not read-only
     */
    boolean isDatabaseAvailable();

    /**
     * Takes a connection from the pool that the default store's consumers use. Behind PgBouncer, that includes a server
     * connection. Blocks while either pool is exhausted.
     *
     * @param stillWanted asked once the application's pool has supplied the connection, and may block; if false, no statement is sent
     * @param action runs while the connection is taken
     * @throws org.eeoutbox.OutboxStoreException if the pool supplies none
     */
    default void holdConnection(BooleanSupplier stillWanted, Runnable action) {
        if (stillWanted.getAsBoolean()) {
            action.run();
        }
    }

    /**
     * Probes the persistence unit as the current tenant, which may have a login or a pool of its own. May block.
     *
     * @return whether it gets a working connection
     */
    default boolean canTenantConnect() {
        return true;
    }

    /**
     * Finds out whether the inbox's transactions have the level READ COMMITTED. The first call asks the database.
     *
     * @return false also while the level is unknown
     */
    default boolean isReadCommitted() {
        return false;
    }
}
