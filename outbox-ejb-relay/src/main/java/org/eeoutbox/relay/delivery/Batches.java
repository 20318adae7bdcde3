package org.eeoutbox.relay.delivery;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.CallObserver;

/** Delivers several events at once. Whatever it leaves undone is then delivered singly. */
interface Batches {

    /** For a channel without batches. */
    Batches NONE = new Batches() {
        @Override
        public int size() {
            return 1;
        }

        @Override
        public void observe(int events, long nanos) {}

        @Override
        public void pause() {}

        @Override
        public boolean deliver(List<List<Member>> lanes, CallObserver watch) {
            return false;
        }
    };

    /** An event, and whether its partition has gone to another node. */
    record Member(Outstanding event, BooleanSupplier revoked) {}

    /** The most events of the next batch. Must not block. */
    int size();

    /** A batch or a single delivery has taken so long. Must not block. */
    void observe(int events, long nanos);

    /** A batch had to be aborted. It may have been in a deadlock that involves a Java lock, which the next one would meet too. */
    void pause();

    /**
     * Passes each call through the observer. No failure counts as an attempt.
     *
     * @param lanes each aggregate's events, in order
     * @return whether no transaction has failed
     */
    boolean deliver(List<List<Member>> lanes, CallObserver watch);
}
