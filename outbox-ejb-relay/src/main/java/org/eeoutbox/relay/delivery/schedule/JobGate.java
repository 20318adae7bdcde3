package org.eeoutbox.relay.delivery.schedule;

/** Tells a scheduler whether a job may start. Its methods run under the scheduler's lock, and must not block. */
@FunctionalInterface
public interface JobGate {

    /** A job that may not start takes no thread and no capacity, until {@link JobSource#askGateAgain} is called. */
    boolean mayStart(DeliveryJob.Task task, JobSource source);

    /** A run has outlasted {@code slow-after}. */
    default void becameSlow(DeliveryJob.Task task) {}

    /** A run's consumer is at fault, and the run no longer takes one of the channel's threads. It may not have been slow before. */
    default void movedToDedicatedThread(DeliveryJob.Task task, boolean wasSlow) {}

    /** A run has ended. */
    default void ended(DeliveryJob.Task task, boolean wasSlow) {}
}
