package org.eeoutbox.simulation.host;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;

/** Lets a test act between a consumer's commit and its ack. */
public final class Commits {

    private Commits() {}

    /** Runs once the thread's transaction has committed. */
    public static void after(Runnable action) {
        Jta.REGISTRY.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                if (status == Status.STATUS_COMMITTED) {
                    action.run();
                }
            }
        });
    }
}
