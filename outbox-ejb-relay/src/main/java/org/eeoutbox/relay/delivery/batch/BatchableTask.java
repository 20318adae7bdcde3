package org.eeoutbox.relay.delivery.batch;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;

/** A scheduler task whose events can be delivered as part of a batch. */
public interface BatchableTask extends DeliveryJob.Task {

    /**
     * The events that one job contributes to a batch.
     *
     * @param events the job's own event, followed by any successors
     * @param revoked whether their partition has gone to another node
     * @param leave runs when the batch has ended, and after the job has finished if the batch has finished it
     */
    record Share(DeliveryJob.Task task, List<Delivery> events, BooleanSupplier revoked, Runnable leave) {}

    /**
     * Hands up to {@code events} events over to a batch. Called at most once, before the job's first run. Empty if the
     * job has to run singly after all.
     */
    Optional<Share> join(int events);
}
