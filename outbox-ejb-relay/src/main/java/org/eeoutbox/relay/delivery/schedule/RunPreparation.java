package org.eeoutbox.relay.delivery.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The {@link Preparation} of a scheduler's run. */
final class RunPreparation implements Preparation {

    private final ChannelJobs jobs;
    private final JobRun run;
    private final List<BooleanSupplier> conditions = new ArrayList<>();

    RunPreparation(ChannelJobs jobs, JobRun run) {
        this.jobs = jobs;
        this.run = run;
    }

    @Override
    public boolean isAhead() {
        return run.ahead;
    }

    @Override
    public void require(BooleanSupplier condition) {
        if (run.ahead) {
            conditions.add(condition);
        }
    }

    @Override
    public boolean awaitTurn() {
        return jobs.read(this::getsTurn) && conditions.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    private boolean getsTurn() {
        try {
            for (long left = LookAhead.MAX_WAIT_NANOS; run.ahead && left > 0; ) {
                left = jobs.turn.awaitNanos(left);
            }
        } catch (InterruptedException cancelled) {
            return false; // The flag stays clear, so that the transaction can roll back.
        }
        return !run.ahead && !run.abandoned && !run.cancelled && !jobs.stopped;
    }

    @Override
    public void putBack() {
        run.putBack = true;
    }

    @Override
    public void decline() {
        putBack();
        jobs.locked(() -> run.job.source.lookAhead.pausePreparing(jobs.now()));
    }

    @Override
    public void allowNext() {
        jobs.locked(() -> {
            run.allowsNext = true;
            if (run.job.source.lookAhead.prepares(jobs.now())) {
                if (jobs.threads.addThreadForPreparing()) {
                    jobs.supervisor.signal();
                }
                jobs.work.signal();
            }
        });
    }
}
