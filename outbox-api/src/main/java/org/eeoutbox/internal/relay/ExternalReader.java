package org.eeoutbox.internal.relay;

/**
 * What is left to do for the outbox where an external reader publishes its events from the database's log. Nothing but
 * the timer of such a node asks for it.
 */
public interface ExternalReader {

    /**
     * Marks the tables as read by that reader, so that no relay publishes their events too.
     *
     * @throws org.eeoutbox.OutboxConfigurationException if relays serve them, or if there is nothing to read from
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    void open();

    /**
     * Puts events whose time has come where they are read, and removes those that the reader has confirmed, in small
     * transactions on connections of its own. Every node calls it about once a second; one of them at a time does the
     * work. Must be called outside any JTA transaction.
     *
     * @throws org.eeoutbox.OutboxConfigurationException as {@link #open}, if that has not succeeded yet
     * @throws org.eeoutbox.OutboxStoreException if the database fails; nothing is lost then, and the next call goes on
     */
    void follow();
}
