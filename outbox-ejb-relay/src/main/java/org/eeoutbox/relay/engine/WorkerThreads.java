package org.eeoutbox.relay.engine;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Makes the threads that a relay's workers run on. Safe for use by several threads. */
public interface WorkerThreads extends ThreadFactory {

    /**
     * Gives a worker what runs the parts of its work, each on the thread that calls and before the call returns. A
     * container may keep what work has given back, such as connections, until the work has ended: the whole of a worker's
     * never does, but its parts do, after a tenth of a second or with their last claim.
     *
     * @return for use by one thread at a time
     */
    default Executor parts() {
        return Runnable::run;
    }

    /**
     * For callers that do not replace a dead thread themselves. If the server ends one of these threads without running its work,
     * the work runs later on another thread. So only the work itself knows which thread to join or interrupt.
     */
    default ThreadFactory retrying() {
        return this;
    }
}
