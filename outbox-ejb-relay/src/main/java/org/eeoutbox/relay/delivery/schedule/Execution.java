package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.Call;

/** Runs a task, and keeps its run up to date with its calls. Confined to the run's thread. */
final class Execution implements Runnable, Watch {

    private final ChannelJobs jobs;
    private final Watchdog watchdog;
    private final Run run;

    /** Stays if the task throws, which is a defect or a lack of memory. */
    private Job.Next next = Job.Next.AGAIN_SOON;

    Execution(ChannelJobs jobs, Watchdog watchdog, Run run) {
        this.jobs = jobs;
        this.watchdog = watchdog;
        this.run = run;
    }

    @Override
    public void run() {
        next = run.task().run(this);
    }

    Job.Next next() {
        return next;
    }

    @Override
    public Admission begin(Call call, CallTerms terms) {
        return jobs.read(() -> watchdog.begin(run, call, terms, jobs.now()));
    }

    @Override
    public void defer(BooleanSupplier until) {
        run.deferredUntil = until;
    }

    @Override
    public void parked(String consumer, BooleanSupplier copyIsUnchanged) {
        jobs.locked(() -> {
            for (Run other : jobs.runs) {
                if (other.has(run.job) && other.isLeftBehind() && other.isCalling(consumer)) {
                    other.hasCopy = true;
                    new JobSource(jobs, Batcher.NONE).submit(other, new CopyCheck(jobs, other, copyIsUnchanged));
                }
            }
        });
    }

    @Override
    public boolean end() {
        boolean stillOurs = jobs.read(() -> {
            run.addCallTo(jobs.times, jobs.now());
            run.end(jobs.now());
            return !run.abandoned && !run.cancelled && !jobs.closed;
        });
        Thread.interrupted();
        return stillOurs;
    }
}
