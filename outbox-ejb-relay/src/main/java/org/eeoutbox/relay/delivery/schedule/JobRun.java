package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.schedule.Batcher.Batch.Phase;
import org.jspecify.annotations.Nullable;

/** One execution of a job or a batch on one thread, and the clock of its current call. Guarded by the scheduler's lock. */
final class JobRun {

    /** How long an interrupted call gets to return before its event goes on without it. */
    private static final long ABANDON_NANOS = 1_000_000_000;

    /** The job that is run, or the first job of a batch. */
    final DeliveryJob job;

    final @Nullable JobGroup group;
    final Thread thread;

    /** Whether one of the run's jobs was cancelled, or the run is a batch that has taken too long. */
    boolean cancelled;

    /** Whether another thread is rolling back this run's batch. */
    boolean aborting;

    /** Whether the run no longer counts towards the concurrency, because it is slow or is expected to be. */
    boolean replaced;

    /** Whether the run's jobs have gone to other threads, so that its own result is ignored. */
    boolean abandoned;

    /** Whether the event was parked during this run's call, and a {@link CopyCheck} watches the copy. */
    boolean hasCopy;

    /** Whether the run's thread is dedicated to its consumer, so that replacing it uses none of the channel's spare threads. */
    boolean onDedicatedThread;

    /** Whether another run still has the channel's turn. This one is not timed until then. */
    volatile boolean ahead;

    /** Whether the run's last method has begun, so that the next job may start ahead. */
    boolean allowsNext;

    /** Whether the run has given up a preparation, so that its job is the next to run again. */
    boolean putBack;

    /** The condition for which the job waits after this run, if any; see {@link CallSupervision#defer}. */
    @Nullable
    BooleanSupplier deferredUntil;

    private @Nullable Call call;
    private CallTerms terms = CallTerms.ORDINARY;

    private long takenAt;
    private int calls;
    private long startedAt;
    private long reportedMinute;
    private boolean interrupted;
    private long interruptedAt;

    JobRun(DeliveryJob job, @Nullable JobGroup group, Thread thread, long now) {
        this.takenAt = now;
        this.startedAt = now;
        this.job = job;
        this.group = group;
        this.thread = thread;
    }

    DeliveryJob.Task task() {
        return group == null ? job.task : group.batch();
    }

    boolean has(DeliveryJob other) {
        return group == null ? job.equals(other) : group.has(other);
    }

    /** Stops counting the run's jobs against the capacity of their sources. */
    void unload() {
        (group == null ? List.of(job) : group.heads()).forEach(head -> head.source.load.decrementAndGet());
    }

    private Phase phase() {
        return group == null ? Phase.CALLING : group.batch().phase();
    }

    /** Whether the run is a batch whose calls together, or whose commit, have outlasted {@code limit}. A committed batch has no limit. */
    boolean isSlowBatch(Duration limit, long now) {
        return group != null
                && switch (phase()) {
                    case CALLING -> now - takenAt >= limit.toNanos();
                    case COMMITTING -> exceeds(limit, now);
                    case COMMITTED -> false;
                };
    }

    /** Whether the current call has outlasted {@code timeout}. The callbacks after a batch's commit get that time once for each call. */
    boolean hasTimedOut(Duration timeout, long now) {
        return exceeds(phase() == Phase.COMMITTED ? timeout.multipliedBy(calls) : timeout, now);
    }

    /** Reports the run's duration to the batcher. A run without a call, or on a dedicated thread, counts as no events. */
    void reportTo(Batcher batcher, long now) {
        batcher.observe(onDedicatedThread ? 0 : Math.min(calls, group == null ? 1 : group.events()), now - takenAt);
    }

    /** Reports the run's duration to its source's {@link LookAhead}. */
    void reportToLookAhead(DeliveryJob.Next next, long now) {
        job.source.lookAhead.ran(group == null && !replaced && next.finish() != null, allowsNext, now - takenAt, now);
    }

    /** Reports the run's duration to the {@link RetryShare}s of the channel's sources. */
    void reportToShares(List<JobSource> sources, long now) {
        if (job.task.isRetry() && deferredUntil != null) {
            job.source.retries.retryWasDeferred();
        } else if (job.task.isRetry()) {
            job.source.retries.retryEnded(now - takenAt, job.task.hasSucceeded());
        } else if (deferredUntil == null) {
            for (JobSource source : sources) {
                if (calls == 0) {
                    source.retries.firstAttemptBegan(); // It needed no call, as when its event was skipped or parked.
                }
                source.retries.firstAttemptEnded(now - takenAt);
            }
        }
    }

    void takeTurn(long now) {
        ahead = false;
        takenAt = now;
        startedAt = now;
    }

    void begin(Call begun, CallTerms ofCall, long now) {

        call = begun;
        terms = ofCall;

        calls++;
        startedAt = now;
        interrupted = false;
        reportedMinute = -1;
    }

    /** Adds the current call's duration to {@code times}, unless it runs on a dedicated thread. */
    void addCallTo(CallTimes times, long now) {
        if (call != null && !onDedicatedThread) {
            times.add(call.consumer(), now - startedAt);
        }
    }

    void end(long now) {
        call = null;
        startedAt = now;
    }

    Optional<Call> call() {
        return Optional.ofNullable(call);
    }

    /** The terms of the run's latest call. */
    CallTerms terms() {
        return terms;
    }

    boolean isCalling(String name) {
        return call != null && call.consumer().equals(name);
    }

    boolean mustMoveToDedicatedThread(long now) {
        return call != null && !ahead && terms.needsDedicatedThread(now - startedAt) && !onDedicatedThread;
    }

    /** Whether the job should now go on without its hanging call, on another thread. */
    boolean mustLeaveCallBehind() {
        return call != null && group == null && !abandoned && !interrupted && terms.isLeftBehind();
    }

    /**
     * Whether the current call has outlasted {@code limit}. Between calls, the work since the last call is timed, since it can
     * block too.
     */
    boolean exceeds(Duration limit, long now) {
        return !ahead && now - startedAt >= limit.toNanos();
    }

    /** True once in each minute of a call, so that the log counts calls and not the watchdog's rounds. */
    boolean isReportDue(long now) {
        long reported = reportedMinute;
        reportedMinute = TimeUnit.NANOSECONDS.toMinutes(now - startedAt);
        return reported != reportedMinute;
    }

    Optional<SlowCall> describe(long now) {
        return call().map(each -> new SlowCall(
                each.channel(), each.consumer(), each.method(), each.eventId(), Duration.ofNanos(now - startedAt)));
    }

    /** Fails the current call, so that its transaction cannot commit, and interrupts it. Once for each call. */
    void interrupt(String reason, long now) {
        if (call != null && !interrupted) {
            call.outcome()
                    .fail(new CallTimeoutException(
                            "The call of " + call.method() + " was interrupted: " + reason + "."));
            interrupt(now);
        }
    }

    /** Interrupts the current call, and lets the run begin no other. */
    void cancel(long now) {
        cancelled = true;
        if (call != null && !interrupted) {
            terms.cancelled();
        }
        interrupt("its event was discarded, repaired or taken by another node", now);
    }

    /** Whether the job has gone on without this run's call, which is still running and can commit. */
    boolean isLeftBehind() {
        return abandoned && call != null && !interrupted;
    }

    /** Interrupts the current call, once, and leaves it to the task whether its transaction commits. */
    void interrupt(long now) {
        if (call != null && !interrupted) {
            interrupted = true;
            interruptedAt = now;
            thread.interrupt();
        }
    }

    /** Records that the batch could not be rolled back, so that the watchdog tries again in a second. */
    void abortLater(long now) {
        aborting = false;
        interruptedAt = now;
    }

    /** Whether the call has not returned a second after its interrupt, which a blocking socket read ignores. */
    boolean ignoresInterrupt(long now) {

        return call != null && interrupted && now - interruptedAt >= ABANDON_NANOS;
    }

    /** Whether the call has ignored its interrupt while the run's jobs still wait for it. */
    boolean mustBeAbandoned(long now) {
        return ignoresInterrupt(now) && !abandoned && !aborting;
    }

    /** Whether this run was abandoned and is still calling the same method with the same event as {@code other}, which must then wait. */
    boolean isAbandonedIn(Call other) {
        return abandoned
                && (group != null || !job.cancelled)
                && phase() == Phase.CALLING
                && call != null
                && call.method().equals(other.method())
                && call.eventId().equals(other.eventId())
                && Objects.deepEquals(call.event().payload(), other.event().payload());
    }

    /** Where the thread is: its innermost frame, and that of the consumer's method. */
    String location() {
        StackTraceElement[] frames = thread.getStackTrace();
        if (Call.awaitsAck(frames)) {
            return "its end: the method has returned, but has not yet acked or nacked its Message";
        }
        String method = call().map(Call::method).orElse("");
        return Stream.concat(
                        Stream.of(frames).limit(1),
                        Stream.of(frames)
                                .filter(frame -> method.equals(frame.getClassName() + '.' + frame.getMethodName()))
                                .limit(1))
                .distinct()
                .map(String::valueOf)
                .collect(Collectors.joining(", called from "));
    }
}
