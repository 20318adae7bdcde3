package org.eeoutbox.relay.delivery;

import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.jspecify.annotations.Nullable;

/** One event in a {@link CallScheduler}, whose lock guards the mutable fields. */
final class Job {

    /** Delivers the event once. */
    @FunctionalInterface
    interface Task {

        /** Passes each call through the observer, and does not throw otherwise. */
        Next run(CallObserver watch);
    }

    /** What follows a run. Exactly one part is used. */
    record Next(@Nullable Runnable finish, long retryNanos) {

        /** The action runs once the thread and the lane are free, and must not block. */
        static Next finish(Runnable action) {
            return new Next(action, 0);
        }

        /** Frees the thread, but keeps later jobs of the lane waiting. */
        static Next retryAfter(long nanos) {
            return new Next(null, nanos);
        }
    }

    final CallScheduler.Source source;

    /** Jobs with equal lanes run one after the other, in the order of their submission. */
    final Object lane;

    final Task task;
    long dueAt;
    boolean cancelled;

    /** The call that an abandoned run was stuck in. The next run fails there instead of calling again. */
    @Nullable
    Call timedOut;

    Job(CallScheduler.Source source, Object lane, Task task) {
        this.source = source;
        this.lane = lane;
        this.task = task;
    }
}
