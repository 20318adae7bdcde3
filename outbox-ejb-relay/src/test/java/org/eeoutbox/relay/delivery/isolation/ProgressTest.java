package org.eeoutbox.relay.delivery.isolation;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.eeoutbox.relay.delivery.isolation.Traffic.NEVER;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.delivery.isolation.Traffic.Arrival;
import org.eeoutbox.relay.delivery.isolation.Traffic.Reply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that sound events get through. {@code -Dprogress.seeds=N} runs more seeds, and {@code -Dprogress.first=N} begins with another. */
class ProgressTest {

    private static final int DEFAULT_ATTEMPTS = Integer.parseInt(Setting.CONSUMER_ATTEMPTS_MAX.fallback());

    private final Logger log = Logger.getLogger("org.eeoutbox");
    private final Level level = log.getLevel();

    @BeforeEach
    void silence() {
        log.setLevel(Level.OFF);
    }

    @AfterEach
    void restore() {
        log.setLevel(level);
    }

    @Test
    void seededHoursKeepThePromises() {
        for (long seed : seeds()) {
            assertThatCode(new ModelNode(Traffic.of(seed))::run)
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    @Tag("smoke")
    void noDueRetryStarvesUnderFullLoad() {
        for (long seed : seeds()) {
            SplittableRandom random = new SplittableRandom(seed);
            int threads = 1 << random.nextInt(3);
            int poison = random.nextInt(1, 60);
            Reply failure = List.of(Reply.FAILS_AT_ONCE, Reply.FAILS, Reply.FAILS_AFTER_WORK)
                    .get(random.nextInt(3));
            Reply success = Reply.SUCCEEDS_AFTER_WORK;
            int healthy = 600;
            List<Arrival> backlog = new ArrayList<>();
            for (int i = 0; i < healthy + poison; i++) {
                backlog.add(new Arrival(0, i % 4 == 3 && i < 4 * poison ? failure : success, false, i, true));
            }

            ModelNode node = new ModelNode(
                            new Traffic(threads, random.nextBoolean(), false, 6, 60_000, backlog, List.of()))
                    .run();

            // Each retry ahead takes five times its own duration, and lets the calls finish that have begun by then.
            long turn = 5 * failure.millis / threads + success.millis;
            assertThat(node.longestOverdue).as("seed %d", seed).isLessThanOrEqualTo((poison + 1) * turn);
            long firstCalls = (healthy * success.millis + 2L * poison * failure.millis) / threads;
            assertThat(node.waits)
                    .as("seed %d", seed)
                    .hasSize(healthy)
                    .allMatch(wait -> wait <= firstCalls * 5 / 4 + turn);
        }
    }

    private static long[] seeds() {
        long first = Long.getLong("progress.first", 0);
        return LongStream.range(first, first + Long.getLong("progress.seeds", 300))
                .toArray();
    }

    @Test
    void aSeedReplaysExactly() {
        assertThat(waits(Traffic.of(7))).isNotEmpty().isEqualTo(waits(Traffic.of(7)));
    }

    private static List<Long> waits(Traffic traffic) {
        return new ModelNode(traffic).run().waits;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void threeCallsHangAndAnotherFailsOnce(int concurrency) {
        Traffic traffic = Traffic.with(concurrency, false, NEVER)
                .add(0, 3, Reply.HANGS, false)
                .add(20_000, 1, Reply.FAILS_SLOWLY, true)
                .add(25_000, 110, Reply.SUCCEEDS, false);

        assertThat(waits(traffic)).hasSize(110).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aWorkingServiceRejectsAnImport(int concurrency) {
        Traffic traffic = Traffic.with(concurrency, true, 60_000)
                .add(0, 100, Reply.FAILS, false)
                .add(50_000, 140, Reply.SUCCEEDS, false);

        assertThat(waits(traffic)).hasSize(140).allMatch(wait -> wait < 100);
    }

    @ParameterizedTest
    @CsvSource({"1, 7, 82000", "2, 8, 75000"})
    void callsStickFor65Seconds(int concurrency, int stuck, long longestWait) {
        Traffic traffic = Traffic.with(concurrency, true, 60_000).add(0, 170, Reply.SUCCEEDS, false);
        traffic.outages().add(new Traffic.Outage(0, 65_000, Reply.STICKS));

        ModelNode node = new ModelNode(traffic).run();

        assertThat(node.running).hasSize(stuck);
        assertThat(node.waits).hasSize(170 - stuck).allMatch(wait -> wait <= longestWait);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 5000", "1, 3, 15000", "1, 4, 17000", "1, 6, 37000", "2, 4, 10000", "2, 6, 15000"})
    void severalEventsHangInARow(int concurrency, int hanging, long longestWait) {
        Traffic traffic = Traffic.with(concurrency, false, 60_000)
                .add(0, hanging, Reply.HANGS, false)
                .add(3_000, 600, Reply.SUCCEEDS, false);

        List<Long> waits = waits(traffic);
        assertThat(waits).hasSize(600);
        assertThat(Collections.max(waits)).isLessThanOrEqualTo(longestWait);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void slowCallsThatSucceedKeepTheirRate(int concurrency) {
        Traffic traffic = Traffic.with(concurrency, true, 60_000).add(0, 100, Reply.SUCCEEDS_SLOWLY, false);

        // As many calls as the concurrency allows begin every five seconds.
        assertThat(waits(traffic)).hasSize(100).allMatch(wait -> wait <= 500_000 / concurrency);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an event every 2 s, 2, 3600, false, false",
        "an event every minute, 60, 3600, false, false",
        "an event every 2 minutes, 120, 3600, false, true",
        "an event every 5 minutes, 300, 3600, false, true",
        "three aggregates, 2, 3, false, true",
        "one event in four needs no service, 2, 3600, true, true"
    })
    void theDefaultAttemptsOutlastAnOutageOfTwoHours(
            String name, int secondsApart, int aggregates, boolean earlyReturns, boolean tenAttemptsAreTooFew) {
        long twoHours = 7_200_000;
        List<Arrival> arrivals = new ArrayList<>();
        for (int i = 0; i * 1_000L * secondsApart < twoHours; i++) {
            boolean needsService = !earlyReturns || i % 4 != 0;
            arrivals.add(new Arrival(i * 1_000L * secondsApart, Reply.SUCCEEDS, false, i % aggregates, needsService));
        }
        List<Traffic.Outage> outage = List.of(new Traffic.Outage(0, twoHours, Reply.FAILS));

        for (int concurrency : List.of(1, 2)) {
            ModelNode ten = new ModelNode(new Traffic(concurrency, true, true, 10, 60_000, arrivals, outage)).run();
            ModelNode node = new ModelNode(
                            new Traffic(concurrency, true, true, DEFAULT_ATTEMPTS, 60_000, arrivals, outage))
                    .run();

            assertThat(!ten.quarantined.isEmpty())
                    .as("%s, %d calls", name, concurrency)
                    .isEqualTo(tenAttemptsAreTooFew);
            assertThat(node.quarantined).isEmpty();
            assertThat(node.effects.stream().collect(groupingBy(Arrival::aggregate)))
                    .isEqualTo(arrivals.stream().collect(groupingBy(Arrival::aggregate)));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 23, 0", "1, 26, 1", "2, 23, 0", "2, 26, 1"})
    void theDefaultAttemptsQuarantineAPoisonEventAfterAboutADay(int concurrency, int hours, int quarantined) {
        Traffic traffic = new Traffic(concurrency, true, true, DEFAULT_ATTEMPTS, 60_000, new ArrayList<>(), List.of())
                .add(0, 1, Reply.FAILS, false)
                .add(hours * 3_600_000L, 1, Reply.SUCCEEDS, false);
        assertThat(new ModelNode(traffic).run().quarantined).hasSize(quarantined);
    }
}
