package org.eeoutbox.relay.delivery.schedule;

/** Tells a scheduler whether a job may start. Its methods run under the scheduler's lock, and must not block. */
@FunctionalInterface
public interface Gate {

    /** Lets every job start. */
    Gate OPEN = (task, source) -> true;

    /** A job that may not start takes no thread and no capacity, until {@link JobSource#askGateAgain} is called. */
    boolean mayStart(Job.Task task, JobSource source);

    /** A run has outlasted {@code slow-after}. */
    default void becameSlow(Job.Task task) {}

    /** A run's consumer is at fault, and the run no longer takes one of the channel's threads. It may not have been slow before. */
    default void movedApart(Job.Task task, boolean wasSlow) {}

    /** A run has ended. */
    default void ended(Job.Task task, boolean wasSlow) {}
}
