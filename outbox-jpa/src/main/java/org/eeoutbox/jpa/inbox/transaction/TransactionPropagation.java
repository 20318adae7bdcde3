package org.eeoutbox.jpa.inbox.transaction;

/**
 * Provided as a bean by a host that propagates a thread's transaction to asynchronous work. Only on such a host can the
 * inbox wait for a consumer's unfinished result. Elsewhere, that work would commit separately from the event's inbox
 * key.
 */
public interface TransactionPropagation {

    /**
     * Waits briefly until the thread that completed a consumer's asynchronous result has left this thread's
     * transaction.
     */
    void awaitOtherThreads();
}
