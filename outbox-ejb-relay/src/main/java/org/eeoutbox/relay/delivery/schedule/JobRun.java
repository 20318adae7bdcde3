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

    /** Of a batch, the first. */
    final DeliveryJob job;

    final @Nullable JobGroup group;
    final Thread thread;

    /** One of its jobs was cancelled, or it is a batch that has taken too long. */
    boolean cancelled;

    /** Another thread has been told to roll back its batch. */
    boolean aborting;

    /** One of its calls has been slow, so its thread no longer counts towards the concurrency. */
    boolean replaced;

    /** Its jobs have gone to other threads, so its own result no longer counts. */
    boolean abandoned;

    /** Its call was left behind, and a {@link CopyCheck} watches the parked copy of its event. */
    boolean hasCopy;

    /** It is slow, and its consumer's threads rather than the channel's spare ones make up for it. */
    boolean onDedicatedThread;

    /** Set if its job is to wait for a consumer afterwards; see {@link CallSupervision#defer}. */
    @Nullable
    BooleanSupplier deferredUntil;

    private @Nullable Call call;
    private CallTerms terms = CallTerms.ORDINARY;

    private final long takenAt;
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

    /** Its jobs no longer count against the capacity of their sources. */
    void unload() {
        (group == null ? List.of(job) : group.heads()).forEach(head -> head.source.load.decrementAndGet());
    }

    private Phase phase() {
        return group == null ? Phase.CALLING : group.batch().phase();
    }

    /** Whether it is a batch that has held its events for so long. A commit gets that time again, and what follows has no limit. */
    boolean isSlowBatch(Duration limit, long now) {
        return group != null
                && switch (phase()) {
                    case CALLING -> now - takenAt >= limit.toNanos();
                    case COMMITTING -> exceeds(limit, now);
                    case COMMITTED -> false;
                };
    }

    /** After a batch's commit, the callbacks of all its calls run in turn, and each would have had the timeout to itself. */
    boolean hasTimedOut(Duration timeout, long now) {
        return exceeds(phase() == Phase.COMMITTED ? timeout.multipliedBy(calls) : timeout, now);
    }

    /** Reports how long its events have taken, unless it has made no call. A consumer that runs apart joins no batch. */
    void reportTo(Batcher batcher, long now) {
        batcher.observe(onDedicatedThread ? 0 : Math.min(calls, group == null ? 1 : group.events()), now - takenAt);
    }

    void begin(Call begun, CallTerms ofCall, long now) {

        call = begun;
        terms = ofCall;

        calls++;
        startedAt = now;
        interrupted = false;
        reportedMinute = -1;
    }

    /** Counts the time of its current call, unless that has left the channel's threads. */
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

    /** Those of its latest call. */
    CallTerms terms() {
        return terms;
    }

    boolean isCalling(String name) {
        return call != null && call.consumer().equals(name);
    }

    /** Whether its current call is to leave the channel's threads now. */
    boolean mustMoveToDedicatedThread(long now) {
        return call != null && terms.needsDedicatedThread(now - startedAt) && !onDedicatedThread;
    }

    /** Whether its job is to go on now without its current call. */
    boolean mustLeaveCallBehind() {
        return call != null && group == null && !abandoned && !interrupted && terms.isLeftBehind();
    }

    /** Whether the current call has taken so long, or else the work since the last call, which may wait for a lock or a connection. */
    boolean exceeds(Duration limit, long now) {
        return now - startedAt >= limit.toNanos();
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

    /** Whether its call was left behind, and can still commit. */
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

    /** Its batch was not rolled back, so the call gets another second. */
    void abortLater(long now) {
        aborting = false;
        interruptedAt = now;
    }

    /** Whether the call has not returned a second after its interrupt, which a blocking socket read ignores. */
    boolean ignoresInterrupt(long now) {

        return call != null && interrupted && now - interruptedAt >= ABANDON_NANOS;
    }

    /** The same, while its jobs still wait for it. */
    boolean mustBeAbandoned(long now) {
        return ignoresInterrupt(now) && !abandoned && !aborting;
    }

    /** Whether its job has gone on without a call of the same method with the same event, which must not be overtaken. */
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
