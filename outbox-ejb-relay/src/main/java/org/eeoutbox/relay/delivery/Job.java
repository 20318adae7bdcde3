package org.eeoutbox.relay.delivery;

import java.util.concurrent.CompletionStage;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.jspecify.annotations.Nullable;

/** One event in a {@link CallScheduler}, whose lock guards the mutable fields. */
final class Job {

    /** Delivers the event once. */
    @FunctionalInterface
    interface Task {

        /** Passes each call through the observer, and does not throw otherwise. */
        Next run(CallObserver watch);

        /** A call is stuck and has failed. Another thread runs the task again for what remains to be done. Must not block. */
        default void timedOut(String consumer, Failure failure) {}
    }

    /** What follows a run: an action that finishes the job, or else a retry. */
    record Next(@Nullable Runnable finish, @Nullable CompletionStage<?> laneFree, long retryNanos) {

        /** The action runs once the thread and the lane are free, and must not block. */
        static Next finish(Runnable action) {
            return new Next(action, null, 0);
        }

        /** The same, but later jobs of the lane wait until the stage has completed normally. */
        static Next finish(Runnable action, CompletionStage<?> laneFree) {
            return new Next(action, laneFree, 0);
        }

        /** Frees the thread, but keeps later jobs of the lane waiting. */
        static Next retryAfter(long nanos) {
            return new Next(null, null, nanos);
        }
    }

    final CallScheduler.Source source;

    /** Jobs with equal lanes run one after the other, in the order of their submission. */
    final Object lane;

    final Task task;
    long dueAt;
    boolean cancelled;

    Job(CallScheduler.Source source, Object lane, Task task) {
        this.source = source;
        this.lane = lane;
        this.task = task;
    }
}
