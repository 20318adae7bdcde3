package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a prepared run checks after its wait, and how it is timed. */
@Tag("guard")
class RunPreparationTest {

    private final AtomicLong clock = new AtomicLong();
    private final ChannelJobs jobs = new ChannelJobs(null, clock::get);
    private final JobSource source = new JobSource(jobs, Batcher.NONE);
    private final JobRun run = new JobRun(
            new DeliveryJob(source, "lane", supervision -> DeliveryJob.Next.finish(() -> {})),
            null,
            Thread.currentThread(),
            0);
    private final Preparation preparation = new RunPreparation(jobs, run);

    @BeforeEach
    void startAhead() {
        run.ahead = true;
        jobs.runs.add(run);
    }

    @Test
    void itGoesOnOnlyOnceTheTurnIsPassed() {
        assertThat(preparation.awaitTurn()).isFalse();

        jobs.locked(jobs::passTurn);
        assertThat(preparation.awaitTurn()).isTrue();
    }

    @Test
    void aDiscardOrAnErasureEndsIt() {
        jobs.locked(jobs::passTurn);
        run.cancel(0);

        assertThat(preparation.awaitTurn()).isFalse();
    }

    @Test
    void aStopEndsIt() {
        jobs.locked(jobs::passTurn);
        jobs.stopped = true;

        assertThat(preparation.awaitTurn()).isFalse();
    }

    @Test
    void aRunWhoseJobHasGoneElsewhereEnds() {
        jobs.locked(jobs::passTurn);
        run.abandoned = true;

        assertThat(preparation.awaitTurn()).isFalse();
    }

    @Test
    void anInterruptEndsTheWaitAndLetsTheTransactionRollBack() {
        Thread.currentThread().interrupt();

        assertThat(preparation.awaitTurn()).isFalse();
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void eachConditionIsCheckedAfterTheWait() {
        preparation.require(() -> true);
        preparation.require(() -> run.ahead);
        jobs.locked(jobs::passTurn);

        assertThat(preparation.awaitTurn()).isFalse();
    }

    @Test
    void theWaitCountsTowardsNoLimit() {
        Duration limit = Duration.ofMillis(50);
        clock.set(Duration.ofMillis(90).toNanos());
        assertThat(run.exceeds(limit, clock.get())).isFalse();

        jobs.locked(jobs::passTurn);
        assertThat(run.hasTimedOut(limit, clock.get() + limit.toNanos() - 1)).isFalse();
        assertThat(run.hasTimedOut(limit, clock.get() + limit.toNanos())).isTrue();
    }

    @Test
    void aDeclinedJobPausesThePreparingForFiveSeconds() {
        runQuickly();
        assertThat(source.lookAhead.prepares(clock.get())).isTrue();

        preparation.decline();
        assertThat(run.putBack).isTrue();
        clock.set(Duration.ofSeconds(5).toNanos() - 1);
        runQuickly();
        assertThat(source.lookAhead.prepares(clock.get())).isFalse();
        assertThat(source.lookAhead.prepares(clock.get() + 1)).isTrue();
    }

    private void runQuickly() {
        for (int i = 0; i < LookAhead.STREAK; i++) {
            source.lookAhead.ran(true, true, Duration.ofMillis(19).toNanos(), clock.get());
        }
    }
}
