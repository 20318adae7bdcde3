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

        /** Delivers the event once, and reports the beginning and end of each call to {@code supervision}. */
        Next run(CallSupervision supervision);

        /** A call has ignored its interrupt, and counts as failed. Another thread runs the task again, without waiting for it. */
        default void timedOut(Call call, CallTimeoutException cause) {}

        /** Whether the task retries a stored event, and so runs within its source's {@link RetryShare}. Never changes. */
        default boolean isRetry() {
            return false;
        }

        /** Whether a retry's last run has delivered its event. */
        default boolean hasSucceeded() {
            return false;
        }

        /** How many events the task can add to a batch: its own, and later ones of its aggregate that have no job yet. */
        default int batchable(int most) {
            return 0;
        }

        /** Whether the task may be {@linkplain Preparation prepared} while another one, of another lane, runs. */
        default boolean mayStartAheadBeside(Task running) {
            return false;
        }

        /** Only jobs with equal keys share a batch. */
        default @Nullable String batchKey() {
            return null;
        }

        /** Whether the task may block from the start, so that a spare thread replaces its thread at once. */
        default boolean needsSpareThread() {
            return false;
        }
    }

    /** What follows a run: an action that finishes the job, or else another run. */
    public record Next(@Nullable Runnable finish, @Nullable CompletionStage<?> laneFree, long retryNanos) {

        static final Next AGAIN_SOON = retryAfter(Duration.ofSeconds(1).toNanos());

        /** Finishes the job. {@code action} runs once the thread and the lane are free, and must not block. */
        public static Next finish(Runnable action) {
            return new Next(action, null, 0);
        }

        /** Finishes the job with {@code action}, but later jobs of its lane wait until {@code laneFree} has completed normally. */
        public static Next finish(Runnable action, CompletionStage<?> laneFree) {
            return new Next(action, laneFree, 0);
        }

        /** Runs the job again after a delay. Its thread is free meanwhile, but later jobs of its lane wait. */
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

    /** Whether the job has been run, singly or in a batch. */
    boolean tried;

    /** Null unless the job was submitted beyond its source's capacity. */
    LookAhead.@Nullable Queued queued;

    /** The condition that ends the job's wait for its consumer; null unless the job is deferred. */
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

    /** How many events the job can add to a batch; none once it has been tried or cancelled. */
    int batchable(int most) {
        return tried || cancelled ? 0 : task.batchable(most);
    }
}
