package org.eeoutbox.relay.delivery.schedule;

/** Tells a scheduler whether a job may start. Its methods run under the scheduler's lock, and must not block. */
@FunctionalInterface
public interface JobGate {

    /** Whether a job may start. If not, it is held back without a thread or capacity until {@link JobSource#askGateAgain} is called. */
    boolean mayStart(DeliveryJob.Task task, JobSource source);

    /** A run has outlasted {@code slow-after}. */
    default void becameSlow(DeliveryJob.Task task) {}

    /** Reports that a run has moved to a dedicated thread because its consumer is slow. The run itself need not have been slow yet. */
    default void movedToDedicatedThread(DeliveryJob.Task task, boolean wasSlow) {}

    default void ended(DeliveryJob.Task task, boolean wasSlow) {}
}
