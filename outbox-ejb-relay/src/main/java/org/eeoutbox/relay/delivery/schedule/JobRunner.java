package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.Call;

/** Runs a job's task, and records the beginning and end of each call in its {@link JobRun}. Confined to the run's thread. */
final class JobRunner implements Runnable, CallSupervision {

    private final ChannelJobs jobs;
    private final Watchdog watchdog;
    private final JobRun run;
    private final Preparation preparation;

    /** What follows the run. If the task throws, through a defect or a lack of memory, the job is tried again soon. */
    private DeliveryJob.Next next = DeliveryJob.Next.AGAIN_SOON;

    JobRunner(ChannelJobs jobs, Watchdog watchdog, JobRun run) {
        this.jobs = jobs;
        this.watchdog = watchdog;
        this.run = run;
        this.preparation = new RunPreparation(jobs, run);
    }

    @Override
    public void run() {
        next = run.task().run(this);
    }

    DeliveryJob.Next next() {
        return next;
    }

    @Override
    public Admission begin(Call call, CallTerms terms) {
        return jobs.read(() -> watchdog.begin(run, call, terms, jobs.now()));
    }

    @Override
    public Preparation preparation() {
        return preparation;
    }

    @Override
    public void defer(BooleanSupplier until) {
        run.deferredUntil = until;
    }

    @Override
    public void parked(String consumer, BooleanSupplier copyIsUnchanged) {
        jobs.locked(() -> {
            for (JobRun other : jobs.runs) {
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
