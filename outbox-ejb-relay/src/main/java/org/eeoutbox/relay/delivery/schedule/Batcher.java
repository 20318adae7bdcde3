package org.eeoutbox.relay.delivery.schedule;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Lets a scheduler run several waiting jobs as one. Thread-safe, and no method blocks. */
public interface Batcher {

    /** For a channel without batches. */
    Batcher NONE = new Batcher() {
        @Override
        public int size() {
            return 1;
        }

        @Override
        public void observe(int events, long nanos) {}

        @Override
        public void pause() {}

        @Override
        public Batch form(List<List<Part>> lanes) {
            throw new IllegalStateException("The channel has no batches.");
        }
    };

    /** A job, and how many events it adds to a batch. */
    record Part(DeliveryJob.Task task, int events) {}

    /** Several jobs that run as one. Those that it does not finish return to their lanes, and then run singly. */
    interface Batch extends DeliveryJob.Task {

        /** How far it has come. Only the last phase cannot be undone. */
        enum Phase {
            CALLING,
            COMMITTING,
            COMMITTED
        }

        Phase phase();

        /** How many of a lane's first jobs it has finished; none before it has ended. */
        int finishedIn(int lane);

        /**
         * Returns what releases the locks of a batch whose current call hangs. That may block, and tells whether it has
         * succeeded.
         */
        BooleanSupplier abort();
    }

    /** The most events of the next batch. */
    int size();

    /** A batch or a single delivery has taken so long. */
    void observe(int events, long nanos);

    /** A batch had to be aborted. It may have been in a deadlock that involves a Java lock, which the next one would meet too. */
    void pause();

    /** Combines the first jobs of several lanes, each list in its lane's order. */
    Batch form(List<List<Part>> lanes);
}
