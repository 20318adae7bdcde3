package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.Call;
import org.jspecify.annotations.Nullable;

/** One event in a {@link Scheduler}, whose lock guards the mutable fields. */
public final class DeliveryJob {

    /** The work of a job. Only {@link #run} may block. */
    @FunctionalInterface
    public interface Task {

        /** Delivers the event once, and passes each call through the watch. */
        Next run(CallSupervision supervision);

        /** A call has ignored its interrupt, and counts as failed. Another thread runs the task again, without waiting for it. */
        default void timedOut(Call call, CallTimeoutException cause) {}

        /** How many events it can add to a batch: its own, and later ones of its aggregate that have no job yet. */
        default int batchable(int most) {
            return 0;
        }

        /** Only jobs with equal keys share a batch. */
        default @Nullable String batchKey() {
            return null;
        }

        /** Whether it may block from the start, so that a spare thread takes its place at once. */
        default boolean needsSpareThread() {
            return false;
        }
    }

    /** What follows a run: an action that finishes the job, or else another run. */
    public record Next(@Nullable Runnable finish, @Nullable CompletionStage<?> laneFree, long retryNanos) {

        static final Next AGAIN_SOON = retryAfter(Duration.ofSeconds(1).toNanos());

        /** The action runs once the thread and the lane are free, and must not block. */
        public static Next finish(Runnable action) {
            return new Next(action, null, 0);
        }

        /** The same, but later jobs of the lane wait until the stage has completed normally. */
        public static Next finish(Runnable action, CompletionStage<?> laneFree) {
            return new Next(action, laneFree, 0);
        }

        /** Frees the thread, but keeps later jobs of the lane waiting. */
        public static Next retryAfter(long nanos) {
            return new Next(null, null, nanos);
        }
    }

    final JobSource source;

    /** Jobs with equal lanes run one after the other, in the order of their submission. */
    final Object lane;

    final Task task;
    long dueAt;
    boolean cancelled;

    /** It has been run, singly or in a batch. */
    boolean tried;

    /** Set while it waits until its consumer can take a call, and tells whether that wait is over. */
    @Nullable
    BooleanSupplier deferredUntil;

    DeliveryJob(JobSource source, Object lane, Task task) {
        this.source = source;
        this.lane = lane;
        this.task = task;
    }

    boolean isDeferralOver() {
        return deferredUntil != null && (cancelled || deferredUntil.getAsBoolean());
    }

    boolean canShareBatchWith(DeliveryJob other) {
        return Objects.equals(task.batchKey(), other.task.batchKey());
    }

    /** A job that has been tried runs singly. */
    int batchable(int most) {
        return tried || cancelled ? 0 : task.batchable(most);
    }
}
