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

        /** How far a batch has come. Only the last phase cannot be undone. */
        enum Phase {
            CALLING,
            COMMITTING,
            COMMITTED
        }

        Phase phase();

        /** How many of a lane's first jobs the batch has finished; none before it has ended. */
        int finishedIn(int lane);

        /**
         * Returns an action that releases the locks of a batch whose current call hangs. The action may block, and returns
         * whether it has succeeded.
         */
        BooleanSupplier abort();
    }

    /** The maximum number of events in the next batch. */
    int size();

    /** Records how long a batch or a single delivery took, to adapt the batch size. */
    void observe(int events, long nanos);

    /**
     * Stops batching for a while after an aborted batch. The cause may be a deadlock with a Java lock, which the next batch would
     * repeat.
     */
    void pause();

    /** Combines the first jobs of several lanes, each list in its lane's order. */
    Batch form(List<List<Part>> lanes);
}
