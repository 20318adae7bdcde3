package org.eeoutbox.relay.delivery.batch;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;

/** The task of a job whose events a batch can take over. */
public interface BatchableTask extends DeliveryJob.Task {

    /**
     * A job's part of a batch.
     *
     * @param events the job's own comes first
     * @param revoked whether their partition has gone to another node
     * @param leave runs when the batch has ended, and after the job has finished if the batch has finished it
     */
    record Share(DeliveryJob.Task task, List<Delivery> events, BooleanSupplier revoked, Runnable leave) {}

    /** Hands over so many events, at most once and before the first run. Empty if the job has to run singly after all. */
    Optional<Share> join(int events);
}
