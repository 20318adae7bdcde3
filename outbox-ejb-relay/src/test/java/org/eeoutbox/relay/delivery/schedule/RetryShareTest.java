package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestCalls;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order in which one thread runs jobs that are all ready. Each call advances the clock by its duration. */
class RetryShareTest {

    private final AtomicLong clock = new AtomicLong();
    private final Scheduler scheduler = TestDeliveries.scheduler(
            TestSettings.of(OnFailure.RETRY, OptionalInt.empty(), Duration.ofHours(1), 0, Optional.empty()),
            1,
            Thread::new,
            clock::get);
    private final JobSource events = scheduler.newSource();
    private final JobSource copies = scheduler.newSource();
    private final List<String> runs = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "cheap failures follow each slow call, FFF, 1, 4, 100, nFnFnFn",
        "failures get a fifth of the time, FFF, 10, 10, 10, nFnnnnFnnnnFn",
        "successes get half of the time, SSS, 20, 6, 10, nSnnSnnSn",
        "a success ends the longer wait, FSS, 10, 7, 10, nFnnnnSnSn",
        "retries get the time that is left, FFF, 80, 3, 1, nFnnFF",
        "a long failure delays the next by ten seconds, FF, 60000, 4, 5000, nFnnFn",
        "a deferred retry uses no turn, FDF, 10, 6, 10, nFnnnnDFn",
        "retries that need no call starve no event, III, 0, 3, 10, nInInI",
        "a coarse clock starves neither, FF, 0, 3, 0, nFnFn"
    })
    void retriesGetAShareOfTheTime(String name, String retries, int retryMillis, int count, int millis, String order) {
        submit(copies, retries, retryMillis);
        submit(events, "n".repeat(count), millis);

        assertThat(run(order.length())).as(name).isEqualTo(order);
    }

    @Test
    void oneConsumersCostlyFailuresDoNotDelayAnothersRetries() {
        submit(copies, "FF", 1_000);
        submit(scheduler.newSource(), "SS", 1);
        submit(events, "nnn", 10);

        assertThat(run(7)).isEqualTo("nFSnSnF");
    }

    @Test
    void eventsThatNeedNoCallStarveNoRetry() {
        submit(copies, "FF", 0);
        submit(events, "iii", 0);

        assertThat(run(5)).isEqualTo("iFiFi");
    }

    @Test
    void aSourceWantsOneRetryWhenItsTurnHasCome() {
        assertThat(events.wantsRetry()).isFalse();
        submit(events, "n", 10);
        assertThat(run(1)).isEqualTo("n");
        scheduler.stop();
        assertThat(events.wantsRetry()).isTrue();

        submit(events, "F", 10);

        assertThat(events.wantsRetry()).isFalse();
        assertThat(copies.wantsRetry()).isTrue();
    }

    private String run(int jobs) {
        scheduler.start();
        await().pollInterval(Duration.ofMillis(5)).until(() -> runs.size() == jobs);
        return String.join("", runs);
    }

    /** F is a retry that fails, S one that succeeds, D a deferred one, and n a new event. I and i need no call. */
    private void submit(JobSource source, String kinds, int millis) {
        kinds.chars()
                .forEach(kind -> source.submit(new Object(), new DeliveryJob.Task() {
                    @Override
                    public DeliveryJob.Next run(CallSupervision supervision) {
                        if (kind == 'D') {
                            supervision.defer(() -> true);
                        } else if (Character.toLowerCase(kind) != 'i') {
                            supervision.begin(TestCalls.of("event"), CallTerms.ORDINARY);
                            clock.addAndGet(Duration.ofMillis(millis).toNanos());
                            supervision.end();
                        }
                        return DeliveryJob.Next.finish(() -> runs.add(Character.toString(kind)));
                    }

                    @Override
                    public boolean isRetry() {
                        return Character.isUpperCase(kind);
                    }

                    @Override
                    public boolean hasSucceeded() {
                        return kind == 'S';
                    }
                }));
    }
}
