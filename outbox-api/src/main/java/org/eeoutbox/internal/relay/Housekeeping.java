package org.eeoutbox.internal.relay;

import java.util.function.BooleanSupplier;

/** What keeps the tables of the outbox small. The relay's timer calls it; nothing depends on it. */
public interface Housekeeping {

    /**
     * Removes what is past its retention, in small transactions on connections of its own, and returns after some
     * seconds even if more is left. Every node calls it about once a minute; one of them at a time does the work. Must
     * be called outside any JTA transaction.
     *
     * @throws org.eeoutbox.OutboxStoreException if the database or an archive fails; nothing is lost then, and the next
     *     call goes on
     */
    void run();

    /**
     * Called instead of {@link #run} on a node that only stores events. Reminds other applications that share the tables
     * of this one's retention settings, and removes nothing but what waits for its own archive.
     *
     * @throws org.eeoutbox.OutboxStoreException as {@link #run} does
     */
    default void renew() {}

    /**
     * Lets {@link #run} and {@link #renew} end early, since a stopping node waits for them. They may then throw, to roll back unfinished
     * work. Called before each of them, and replaces the previous condition.
     *
     * @param stopping true once the node is stopping; cheap and thread-safe
     */
    default void stopWhen(BooleanSupplier stopping) {}
}
