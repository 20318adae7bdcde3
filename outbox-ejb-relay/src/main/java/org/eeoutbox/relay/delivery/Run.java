package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.jspecify.annotations.Nullable;

/** One execution of a job or a batch on one thread, and the clock of its current call. Guarded by the scheduler's lock. */
final class Run {

    /** How long an interrupted call gets to return before its event goes on without it. */
    private static final long ABANDON_NANOS = 1_000_000_000;

    /** Unwinds a run that must have no further effect: its event was taken from it, or another thread has its job. */
    static final class Abandoned extends Error {

        private static final long serialVersionUID = 1L;

        Abandoned() {
            super(null, null, false, false);
        }
    }

    /** Unwinds a run that has to wait for its event's call in an abandoned batch. That is no failure. */
    static final class Postponed extends Error {
        private static final long serialVersionUID = 1L;

        Postponed() {
            super(null, null, false, false);
        }
    }

    /** Of a batch, the first. */
    final Job job;

    final @Nullable JobBatch batch;
    final Thread thread;

    /** One of its jobs was cancelled. */
    boolean cancelled;

    /** Another thread has been told to roll back its batch. */
    boolean aborting;

    /** One of its calls has been slow, so its thread no longer counts towards the concurrency. */
    boolean slow;

    boolean abandoned;
    private @Nullable Call call;
    private final long takenAt;
    private int calls;
    private long startedAt;
    private boolean interrupted;
    private long interruptedAt;

    Run(Job job, Thread thread, long now) {
        this(job, null, thread, now);
    }

    Run(Job job, @Nullable JobBatch batch, Thread thread, long now) {
        this.takenAt = now;
        this.startedAt = now;
        this.job = job;
        this.batch = batch;
        this.thread = thread;
    }

    Job.Task task() {
        return batch == null ? job.task : batch;
    }

    boolean has(Job other) {
        return batch == null ? job.equals(other) : batch.jobs().anyMatch(other::equals);
    }

    /** The jobs that it has taken from the ready ones. */
    List<Job> firsts() {
        return batch == null ? List.of(job) : batch.firsts();
    }

    /** Whether it is a batch that has held its events for so long. A commit is interrupted only if it takes that long itself. */
    boolean isOverdue(Duration limit, long now) {
        return batch != null && !isCommitted() && now - (isCommitting() ? startedAt : takenAt) >= limit.toNanos();
    }

    /** After a batch's commit, the callbacks of all its calls run in turn, and each would have had the timeout to itself. */
    boolean hasTimedOut(Duration timeout, long now) {
        return exceeds(isCommitted() ? timeout.multipliedBy(calls) : timeout, now);
    }

    private boolean isCommitted() {
        return transaction().filter(SharedTransaction::isCommitted).isPresent();
    }

    /** The transaction of a batch, during a call or the commit. */
    Optional<SharedTransaction> transaction() {
        return batch == null
                ? Optional.empty()
                : call().flatMap(each -> each.outcome().shared());
    }

    private boolean isCommitting() {
        return transaction().filter(SharedTransaction::isCommitting).isPresent();
    }

    /** Tells how long its events have taken, unless it has made no call. */
    void reportTo(Batches batches, long now) {
        batches.observe(Math.min(calls, batch == null ? 1 : batch.events()), now - takenAt);
    }

    void begin(Call begun, long now) {
        call = begun;
        calls++;
        startedAt = now;
        interrupted = false;
    }

    void end(long now) {
        call = null;
        startedAt = now;
    }

    Optional<Call> call() {
        return Optional.ofNullable(call);
    }

    /** Also between calls, where it may wait for a lock or a connection. */
    boolean exceeds(Duration limit, long now) {
        return now - startedAt >= limit.toNanos();
    }

    Optional<SlowCall> describe(long now) {
        return call().map(each -> new SlowCall(
                each.channel(), each.consumer(), each.method(), each.eventId(), Duration.ofNanos(now - startedAt)));
    }

    /** Fails the current call, so that its transaction cannot commit, and interrupts it. Once for each call. */
    void interrupt(String reason, long now) {
        if (call != null && !interrupted) {
            interrupted = true;
            interruptedAt = now;
            call.outcome()
                    .fail(new CallTimeoutException(
                            "The call of " + call.method() + " was interrupted: " + reason + "."));
            thread.interrupt();
        }
    }

    /** A blocking socket read does that. */
    boolean ignoresInterrupt(long now) {
        return call != null && interrupted && !abandoned && now - interruptedAt >= ABANDON_NANOS;
    }

    /** Whether this is a timed-out call of the same method with the same event, which must not be overtaken. */
    boolean isStuckIn(Call other) {
        return abandoned
                && (batch != null || !job.cancelled)
                && !isCommitting()
                && call != null
                && call.method().equals(other.method())
                && call.eventId().equals(other.eventId())
                && Objects.deepEquals(call.event().payload(), other.event().payload());
    }

    /** The innermost frame, and the consumer's own. */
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
