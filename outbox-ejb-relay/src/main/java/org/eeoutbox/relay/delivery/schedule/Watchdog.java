package org.eeoutbox.relay.delivery.schedule;

import java.util.Collection;
import java.util.List;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;

/**
 * Watches how long the runs of one scheduler take. It gives a slow call's place to another thread, interrupts a call after its
 * timeout, and takes the job from a call that ignores the interrupt. Guarded by the scheduler's lock.
 *
 * <p>It needs none of the scheduler's threads, since all of them may be blocked by the run that it has to end.
 *
 * <p>A batch's commit is watched like a call, under the name of the batch's last event. Once it has succeeded, only {@code
 * timeout} can interrupt the synchronizations that follow it, and they get that time for each event of the batch. A batch
 * that waits in the inbox for another transaction gives up after {@code slow-after}.
 */
final class Watchdog {

    private final Scheduler scheduler;
    private final ConsumerSettings settings;
    private final CallThreads threads;
    private final LogLimiter limiter;

    Watchdog(Scheduler scheduler, ConsumerSettings settings, CallThreads threads, LogLimiter limiter) {
        this.scheduler = scheduler;
        this.settings = settings;
        this.threads = threads;
        this.limiter = limiter;
    }

    /** A call must not overtake its own earlier call, which is still running on another thread. */
    Watch.Admission admit(Run run, Call call, Collection<Run> runs, long now) {
        if (run.cancelled || run.job.cancelled || run.isOverdue(settings.slowAfter(), now)) {
            return Watch.Admission.WITHDRAWN;
        }
        for (Run other : threads.slow() > 0 ? runs : List.<Run>of()) {
            if (other.isStuckIn(call)) {
                if (other.group != null) {
                    return hasTimedOut(other, now) ? Watch.Admission.STILL_RUNNING : Watch.Admission.STILL_IN_BATCH;
                }
                return other.hasOutlastedInterrupt(now) ? Watch.Admission.STILL_RUNNING : Watch.Admission.STILL_BEHIND;
            }
        }
        return Watch.Admission.GRANTED;
    }

    private boolean hasTimedOut(Run run, long now) {
        return settings.timeout().filter(limit -> run.hasTimedOut(limit, now)).isPresent();
    }

    /** Returns whether the run has become slow, which changes the scheduler's capacity. */
    boolean inspect(Run run, long now) {
        if (hasTimedOut(run, now)) {
            run.interrupt(
                    "it has exceeded '" + settings.timeoutKey() + "' ("
                            + LogText.of(settings.timeout().orElseThrow()) + ")",
                    now);
        }
        if (run.isOverdue(settings.slowAfter(), now)) {
            // The call does not fail, since it may have committed by itself, and then nothing would repeat it.
            run.cancelled = true;
            run.interrupt(now);
        }
        if (run.mustMoveApart(now)) {
            scheduler.moveApart(run);
        }
        if (run.mustLeaveCallBehind()) {
            scheduler.runElsewhere(run);
        }
        boolean stuck = run.ignoresInterrupt(now);
        if (stuck && run.group != null) {
            scheduler.abort(run, run.group);
        } else if (stuck) {
            Call call = run.call().orElseThrow();
            run.job.task.timedOut(call, CallTimeoutException.stillRunning(call, settings));
            scheduler.runElsewhere(run);
        }
        if (!stuck && !run.exceeds(settings.slowAfter(), now)) {
            return false;
        }
        run.describe(now).ifPresent(call -> logSlow(call, run));
        if (run.slow) {
            run.call().ifPresent(call -> scheduler.callIsSlow(run));
            return false;
        }
        scheduler.replace(run);
        run.call().ifPresent(call -> scheduler.callIsSlow(run));
        if (threads.areAllSlow()) {
            int all = threads.mostCalls(/* expectedSlow= */ true);
            ConsumerLog.NO_THREADS.limited(limiter, "", null, settings.channel(), all, advice());
        }
        return true;
    }

    /** What ends a hanging call, given the timeout that is set. */
    private String advice() {
        return settings.timeout()
                .map(limit -> "'" + settings.timeoutKey() + "' interrupts a call after " + LogText.of(limit)
                        + ", but a blocking read ignores that, so give the consumers' clients timeouts of their own")
                .orElseGet(() ->
                        "Set '" + settings.key("timeout") + "', and give the consumers' clients timeouts of their own");
    }

    private void logSlow(SlowCall call, Run run) {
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
