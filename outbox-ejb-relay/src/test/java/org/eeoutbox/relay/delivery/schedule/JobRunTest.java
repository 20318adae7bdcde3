package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.TestCalls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobRunTest {

    private static final long SECOND = 1_000_000_000;

    private final DeliveryJob job = new DeliveryJob(null, "lane", supervision -> DeliveryJob.Next.retryAfter(0));
    private final JobRun run = new JobRun(job, null, Thread.currentThread(), 10 * SECOND);

    @AfterEach
    void clearInterrupt() {
        Thread.interrupted();
    }

    @Test
    void eachCallAndEachPauseBetweenCallsHasItsOwnClock() {
        Duration limit = Duration.ofSeconds(1);
        assertThat(run.exceeds(limit, 11 * SECOND - 1)).isFalse();
        assertThat(run.exceeds(limit, 11 * SECOND)).isTrue();

        run.begin(TestCalls.of("1"), CallTerms.ORDINARY, 11 * SECOND);
        assertThat(run.exceeds(limit, 12 * SECOND - 1)).isFalse();

        run.end(12 * SECOND);
        assertThat(run.exceeds(limit, 13 * SECOND - 1)).isFalse();
    }

    @Test
    void eachCallIsInterruptedOnceAndNothingBetweenCalls() {
        for (String id : new String[] {"1", "2"}) {
            run.interrupt("too early", 10 * SECOND);
            assertThat(Thread.interrupted()).isFalse();

            Call call = TestCalls.of(id);
            run.begin(call, CallTerms.ORDINARY, 10 * SECOND);
            run.interrupt("it hangs", 10 * SECOND);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(call.outcome().failure().orElseThrow()).hasMessageEndingWith("was interrupted: it hangs.");

            run.interrupt("again", 10 * SECOND);
            assertThat(Thread.interrupted()).isFalse();
            run.end(10 * SECOND);
        }
    }

    @Test
    void aCallHasASecondToReactToItsInterrupt() {
        run.begin(TestCalls.of("1"), CallTerms.ORDINARY, 10 * SECOND);
        assertThat(run.ignoresInterrupt(20 * SECOND)).isFalse();

        run.interrupt("it hangs", 20 * SECOND);
        assertThat(run.ignoresInterrupt(21 * SECOND - 1)).isFalse();
        assertThat(run.ignoresInterrupt(21 * SECOND)).isTrue();

        run.abandoned = true;
        assertThat(run.mustBeAbandoned(21 * SECOND)).as("it is reported once").isFalse();
    }

    @Test
    void aCallThatHasReturnedIgnoresNothing() {
        run.begin(TestCalls.of("1"), CallTerms.ORDINARY, 10 * SECOND);
        run.interrupt("it hangs", 10 * SECOND);
        run.end(10 * SECOND);

        assertThat(run.ignoresInterrupt(20 * SECOND)).isFalse();
    }

    @Test
    void onlyTheSameMethodWithTheSameEventIsStuck() {
        Call call = TestCalls.of("shop.Billing.on", "1", new byte[] {1});
        run.begin(call, CallTerms.ORDINARY, 10 * SECOND);
        assertThat(run.isAbandonedIn(call)).isFalse();

        run.abandoned = true;
        assertThat(run.isAbandonedIn(TestCalls.of("shop.Billing.on", "1", new byte[] {1})))
                .isTrue();
        assertThat(run.isAbandonedIn(TestCalls.of("shop.Audit.on", "1", new byte[] {1})))
                .isFalse();
        assertThat(run.isAbandonedIn(TestCalls.of("shop.Billing.on", "2", new byte[] {1})))
                .isFalse();
        assertThat(run.isAbandonedIn(TestCalls.of("shop.Billing.on", "1", new byte[] {2})))
                .as("a repaired event")
                .isFalse();

        job.cancelled = true;
        assertThat(run.isAbandonedIn(call)).isFalse();
    }

    @Test
    void theLocationNamesTheInnermostFrameAndTheConsumers() {
        String method = JobRunTest.class.getName() + ".theLocationNamesTheInnermostFrameAndTheConsumers";
        run.begin(TestCalls.of(method, "1", new byte[0]), CallTerms.ORDINARY, 10 * SECOND);

        assertThat(run.location()).containsSubsequence("Thread.getStackTrace", ", called from ", method + "(");
    }
}
