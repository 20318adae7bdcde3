package org.eeoutbox.internal.support;

import org.jspecify.annotations.Nullable;

/**
 * What a connector supplies to the {@link ReceiveLoop} of one subscriber.
 *
 * @param <M> the connector's message
 */
public interface BrokerReceiver<M> {

    /**
     * One connection to the broker, confined to the loop's thread. Each call should return within a second or so, since
     * the loop stops only between calls. After an exception the client is closed.
     */
    interface Client extends AutoCloseable {

        /**
         * Waits briefly for messages, keeps them for {@link BrokerReceiver#poll}, and then calls {@link ReceiveLoop#wake}.
         *
         * @throws Exception if the client has failed
         */
        void fetch() throws Exception;

        /**
         * Passes the subscriber's acks to the broker, if that is due. It follows each fetch.
         *
         * @return false to have this client replaced without a failure, as when only that redelivers a nacked message
         * @throws Exception if the client has failed
         */
        boolean settle() throws Exception;

        /**
         * Precedes {@link #close} if the loop stops while this client works.
         *
         * @throws Exception if the client has failed, which is not reported
         */
        default void finish() throws Exception {}

        /** Disconnects, and drops the messages that the subscriber has not got. */
        @Override
        void close();
    }

    /** What follows a failure. */
    enum Recovery {
        /** Another client is opened after a back-off. */
        RETRY,
        /** The channel stops, and a restart alone would not help. */
        STOP,
        /** The channel stops, and the liveness check asks for a restart. */
        RESTART
    }

    /**
     * An explained failure.
     *
     * @param cause sentences for an operator; health endpoints show them, so they must hold no secret
     * @param recovery what follows
     */
    record Failure(String cause, Recovery recovery) {}

    /**
     * Connects, on the loop's thread.
     *
     * @param loop to wake, and to report the {@linkplain ReceiveLoop#status status} to
     * @return a new client
     * @throws Exception if that fails; nothing may then stay open
     */
    Client open(ReceiveLoop<M> loop) throws Exception;

    /**
     * Takes the next message for the subscriber, which has requested it. Called on any thread, though on one at a time,
     * and must not block.
     *
     * @return null if there is none; the loop then asks again only after {@link ReceiveLoop#wake}
     */
    @Nullable
    M poll();

    /**
     * Has a message redelivered whose subscriber has thrown an exception, although Reactive Streams forbids that.
     *
     * @param message what {@link #poll} has returned
     * @param failure the subscriber's exception
     */
    void redeliver(M message, Throwable failure);

    /**
     * Logs and explains the failure of a client, which has been closed. Not called while the loop is stopping.
     *
     * @param failure what the client has thrown
     * @return its cause, and what follows
     */
    Failure failed(Throwable failure);

    /**
     * Chooses the thread for a message that is already waiting when the subscriber requests it.
     *
     * @return true for the requesting thread, which saves a thread switch; false for the loop's delivery thread
     */
    default boolean deliversOnRequest() {
        return false;
    }

    /**
     * Tells whether messages may stay unacked for any time. Otherwise the loop disconnects while an operator has paused the
     * channel's consumers, since a broker counts each timeout as a delivery, and drops a message after too many.
     *
     * @return false by default
     */
    default boolean canHoldMessages() {
        return false;
    }

    /** Releases what outlives a client. Called once, on the loop's thread, after the last client has been closed. */
    default void close() {}
}
