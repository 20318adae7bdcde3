package org.eeoutbox.relay.delivery.schedule;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;

/**
 * Watches how long the runs of one scheduler take. It replaces a slow call's thread, interrupts a call after its timeout, and
 * abandons a run whose call ignores the interrupt. Guarded by the scheduler's lock.
 *
 * <p>The watchdog needs none of the threads that run jobs, since all of them may be blocked by the run that it has to end.
 *
 * <p>A batch's commit is watched like a call, under the name of the batch's last event. Once it has succeeded, only
 * {@code timeout} can interrupt the synchronizations that follow it, and they get that time for each event of the batch. A batch
 * that waits in the inbox for another transaction gives up after {@code slow-after}.
 */
final class Watchdog {

    private final ChannelJobs jobs;
    private final ConsumerSettings settings;
    private final Batcher batcher;
    private final JobGate gate;
    private final LogLimiter limiter;

    Watchdog(ChannelJobs jobs, ConsumerSettings settings, Batcher batcher, JobGate gate) {
        this.jobs = jobs;
        this.settings = settings;
        this.batcher = batcher;
        this.gate = gate;
        this.limiter = new LogLimiter(jobs.clock);
    }

    /** Starts to time a call, unless its run is cancelled or an earlier call with the same event is still running on another thread. */
    CallSupervision.Admission begin(JobRun run, Call call, CallTerms terms, long now) {
        if (jobs.stopped || run.cancelled || run.job.cancelled || run.isSlowBatch(settings.slowAfter(), now)) {
            return CallSupervision.Admission.CANCELLED;
        }
        for (JobRun other : jobs.threads.replaced() > 0 ? jobs.runs : List.<JobRun>of()) {
            if (other.isAbandonedIn(call)) {
                if (other.group != null) {
                    return hasTimedOut(other, now)
                            ? CallSupervision.Admission.STILL_RUNNING
                            : CallSupervision.Admission.STILL_IN_BATCH;
                }
                return other.ignoresInterrupt(now)
                        ? CallSupervision.Admission.STILL_RUNNING
                        : CallSupervision.Admission.STILL_BEHIND;
            }
        }
        run.begin(call, terms, now);
        if (!run.job.task.isRetry()) {
            jobs.sources.forEach(source -> source.retries.firstAttemptBegan());
        }
        dedicateThreadIfDue(run, now);
        return CallSupervision.Admission.GRANTED;
    }

    private boolean hasTimedOut(JobRun run, long now) {
        return settings.timeout().filter(limit -> run.hasTimedOut(limit, now)).isPresent();
    }

    void inspect(JobRun run, long now) {
        if (hasTimedOut(run, now)) {
            if (run.exceeds(settings.slowAfter(), now)) {
                // After the interrupt, the thread's stack no longer shows where the call has waited.
                logSlowIfDue(run, now);
            }
            run.interrupt(
                    "it has exceeded '" + settings.timeoutKey() + "' ("
                            + LogText.of(settings.timeout().orElseThrow()) + ")",
                    now);
        }
        if (run.isSlowBatch(settings.slowAfter(), now)) {
            // The call does not fail, since it may have committed by itself, and then nothing would repeat it.
            run.cancelled = true;
            run.interrupt(now);
        }
        dedicateThreadIfDue(run, now);
        if (run.mustLeaveCallBehind()) {
            runElsewhere(run);
        }
        boolean stuck = run.ignoresInterrupt(now);
        if (stuck) {
            run.terms().stuck();
        }
        if (run.mustBeAbandoned(now)) {
            abandon(run);
        }
        if (stuck || run.exceeds(settings.slowAfter(), now)) {
            logSlowIfDue(run, now);
            if (!run.replaced) {
                replace(run);
                if (jobs.threads.areAllSlow()) {
                    ConsumerLog.NO_THREADS.limited(
                            limiter, "", null, settings.channel(), jobs.threads.shared(), advice());
                }
            }
        }
    }

    /** Lets a spare thread replace a slow run's thread. */
    void replace(JobRun run) {
        freePlace(run);
        gate.becameSlow(run.job.task);
    }

    /** Dedicates a run's thread to its consumer if the call asks for that. Its replacement uses none of the channel's spare threads. */
    private void dedicateThreadIfDue(JobRun run, long now) {
        if (run.mustMoveToDedicatedThread(now)) {
            gate.movedToDedicatedThread(run.job.task, run.replaced);
            freePlace(run);
            run.onDedicatedThread = true;
            jobs.threads.addDedicated(1);
        }
    }

    private void freePlace(JobRun run) {
        if (!run.replaced) {
            run.replaced = true;
            jobs.threads.addReplaced(1);
            run.unload();
            jobs.passTurn();
        }
        jobs.capacityGrew = true;
        jobs.supervisor.signal();
        jobs.work.signal();
    }

    private void abandon(JobRun run) {

        if (run.group != null) {
            abort(run, run.group);
        } else {
            Call call = run.call().orElseThrow();
            run.job.task.timedOut(call, CallTimeoutException.stillRunning(call, settings));
            runElsewhere(run);
        }
    }

    /** Hands the job of a call that hangs to another thread. */
    private void runElsewhere(JobRun run) {
        run.abandoned = true;
        jobs.lanes.makeReady(run.job);
    }

    /**
     * Hands the jobs of a stuck batch to other threads. They would only wait for the batch's locks, so a new thread releases
     * those first. Until that succeeds, the jobs stay with the batch, and the release is tried every second.
     */
    private void abort(JobRun run, JobGroup group) {
        batcher.pause();
        BooleanSupplier releaseLocks = group.batch().abort();
        Runnable releaseJobs = () -> {
            if (jobs.runs.contains(run)) {
                run.abandoned = true;
                group.release(jobs.lanes);
            }
        };
        Runnable abort =
                () -> jobs.locked(releaseLocks.getAsBoolean() ? releaseJobs : () -> run.abortLater(jobs.now()));
        try {
            jobs.threads.newHelperThread(abort).start();
            run.aborting = true;
        } catch (RuntimeException | OutOfMemoryError e) {
            unexpected(e);
        }
    }

    void unexpected(Throwable cause) {
        if (!jobs.closed) {
            ConsumerLog.UNEXPECTED.limited(limiter, "", cause, settings.channel());
        }
    }

    /** The log's advice on ending hanging calls, which depends on whether a timeout is set. */
    private String advice() {
        return settings.timeout()
                .map(limit -> "'" + settings.timeoutKey() + "' interrupts a call after " + LogText.of(limit)
                        + ", but a blocking read ignores that, so give the consumers' clients timeouts of their own")
                .orElseGet(() ->
                        "Set '" + settings.key("timeout") + "', and give the consumers' clients timeouts of their own");
    }

    private void logSlowIfDue(JobRun run, long now) {
        run.describe(now).filter(call -> run.isReportDue(now)).ifPresent(call -> logSlow(call, run));
    }

    private void logSlow(SlowCall call, JobRun run) {
        ConsumerLog.SLOW.limited(
                limiter,
                call.method(),
                () -> List.of(
                        call.consumer(),
                        call.method(),
                        call.elapsed(),
                        settings.nameOf(run.call().orElseThrow().event()),
                        call.channel(),
                        run.location(),
                        settings.timeout()
                                .map(limit -> "It is interrupted after " + LogText.of(limit))
                                .orElseGet(() -> "If it hangs, set '" + settings.key("timeout") + "'")));
    }
}
