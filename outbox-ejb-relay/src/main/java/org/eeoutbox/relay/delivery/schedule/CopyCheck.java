package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;
import org.eeoutbox.OutboxStoreException;

/**
 * Interrupts a call that is still running after its event was parked, once an operator discards, skips, repairs or erases the
 * copy. The relay cannot do that, since the copy may be on another node, or behind a backlog.
 */
record CopyCheck(ChannelJobs jobs, JobRun call, BooleanSupplier copyIsUnchanged) implements DeliveryJob.Task {

    @Override
    public DeliveryJob.Next run(CallSupervision supervision) {
        try {
            if (!jobs.read(call::isLeftBehind) || !copyIsUnchanged.getAsBoolean()) {
                return DeliveryJob.Next.finish(() -> jobs.locked(() -> call.cancel(jobs.now())));
            }
        } catch (OutboxStoreException unavailable) {
            // The relay reports the outage.
        }
        return DeliveryJob.Next.AGAIN_SOON;
    }
}
