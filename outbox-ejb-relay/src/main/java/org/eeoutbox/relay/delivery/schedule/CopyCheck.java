package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;
import org.eeoutbox.OutboxStoreException;

/**
 * Interrupts a call that was left behind when an operator discards, skips, repairs or erases the parked copy of its event. The relay
 * cannot do that, since the copy may be on another node, or behind a backlog.
 */
record CopyCheck(BooleanSupplier callCanCommit, BooleanSupplier copyIsUnchanged, Runnable interrupt)
        implements Job.Task {

    @Override
    public Job.Next run(Watch watch) {
        try {
            if (!callCanCommit.getAsBoolean() || !copyIsUnchanged.getAsBoolean()) {
                return Job.Next.finish(interrupt);
            }
        } catch (OutboxStoreException unavailable) {
            // The relay reports the outage.
        }
        return Job.Next.AGAIN_SOON;
    }
}
