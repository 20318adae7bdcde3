package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestCalls;
import org.junit.jupiter.api.Test;

class LeftBehindCallTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final CallThreads threads = new CallThreads(1, 1, 1, Thread::new);
    private final ChannelJobs jobs = new ChannelJobs(threads, () -> 0);
    private final Watchdog watchdog = new Watchdog(
            jobs,
            TestSettings.of(OnFailure.PARK, OptionalInt.empty(), Duration.ofSeconds(5), 1, Optional.empty()),
            Batcher.NONE,
            (task, source) -> true);

    private static JobRun newRun() {
        return new JobRun(
                new DeliveryJob(null, "lane", supervision -> DeliveryJob.Next.retryAfter(0)), null, new Thread(), 0);
    }

    /** STILL_RUNNING uses one of the copy's attempts without a call. */
    @Test
    void aCopyWaitsForItsOwnInterruptedCallForASecond() {
        Call call = TestCalls.of("1");
        JobRun leftBehind = newRun();
        leftBehind.begin(call, CallTerms.ORDINARY, 0);
        leftBehind.abandoned = true;
        threads.addReplaced(1);
        jobs.runs.add(leftBehind);
        JobRun copy = newRun();
        assertThat(watchdog.begin(copy, call, CallTerms.ORDINARY, 60 * SECOND))
                .isEqualTo(CallSupervision.Admission.STILL_BEHIND);

        leftBehind.interrupt(60 * SECOND);

        assertThat(watchdog.begin(copy, call, CallTerms.ORDINARY, 61 * SECOND - 1))
                .isEqualTo(CallSupervision.Admission.STILL_BEHIND);
        assertThat(watchdog.begin(copy, call, CallTerms.ORDINARY, 61 * SECOND))
                .isEqualTo(CallSupervision.Admission.STILL_RUNNING);
    }
}
