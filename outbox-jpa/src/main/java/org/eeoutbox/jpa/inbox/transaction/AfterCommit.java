package org.eeoutbox.jpa.inbox.transaction;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;

/** Runs an action after its transaction has committed, and never after a rollback. */
public record AfterCommit(Runnable action) implements Synchronization {

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
        if (status == Status.STATUS_COMMITTED) {
            action.run();
        }
    }
}
