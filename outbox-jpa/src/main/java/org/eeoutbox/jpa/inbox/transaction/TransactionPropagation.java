package org.eeoutbox.jpa.inbox.transaction;

/**
 * A bean of a host that carries a thread's transaction into the asynchronous work that the thread starts. Only there can the inbox
 * wait for an unfinished result, since elsewhere that work would commit apart from the event's key.
 */
public interface TransactionPropagation {

    /** Gives the thread that has completed a result a moment to leave this thread's transaction. */
    void awaitOtherThreads();
}
