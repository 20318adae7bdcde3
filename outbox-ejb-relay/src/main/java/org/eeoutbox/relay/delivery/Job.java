package org.eeoutbox.relay.delivery;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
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

        /** Must not block. */
        default Affinity affinity() {
            return Affinity.NONE;
        }

        /** How many events it can add to a batch: its own, and later ones of its aggregate that have no job yet. Must not block. */
        default int batchable(int most) {
            return 0;
        }

        /** Adds so many, at most once and before the first run. Empty if it has to run singly after all. */
        default Optional<Share> join(int events) {
            return Optional.empty();
        }
    }

    /**
     * A job's part of a batch.
     *
     * @param events the job's own comes first
     * @param leave runs when the batch has ended, and after the job has finished if the batch has finished it
     */
    record Share(List<Outstanding> events, BooleanSupplier revoked, Runnable leave) {}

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

    /** It has been run, singly or in a batch. */
    boolean tried;

    Job(CallScheduler.Source source, Object lane, Task task) {
        this.source = source;
        this.lane = lane;
        this.task = task;
    }

    boolean hasTenantOf(Job other) {
        return Objects.equals(task.affinity().tenant(), other.task.affinity().tenant());
    }

    /** A job that has been tried runs singly. */
    int batchable(int most) {
        return tried || cancelled ? 0 : task.batchable(most);
    }
}
