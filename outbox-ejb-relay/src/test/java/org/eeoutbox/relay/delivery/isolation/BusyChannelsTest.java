package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Channels with a concurrency of four and a backlog share one pool. A quick call ends during any count of the pool. */
class BusyChannelsTest {

    private static final int STEPS_PER_SECOND = 100;

    private final List<ConsumerIsolation> channels = new ArrayList<>();
    private final List<ConsumerTurn> running = new ArrayList<>();
    private long now;
    private boolean hanging;
    private int counts;

    private void deploy(int channelCount, int poolSize) {
        PoolReserve pool = new PoolReserve(
                wanted -> {
                    counts++;
                    endQuickCalls();
                    return Math.max(0, Math.min(wanted, poolSize - running.size()));
                },
                () -> now);
        for (int i = 0; i < channelCount; i++) {
            var admission =
                    new CallAdmission(new CallLimits(4, 8, Duration.ofSeconds(5), true, false), pool, () -> now);
            var log = new IsolationLog("channel-" + i, "billing", new LogLimiter(() -> now));
            channels.add(new ConsumerIsolation(admission, IsolationSettings.NONE, log));
        }
    }

    private void endQuickCalls() {
        if (!hanging) {
            running.forEach(ConsumerTurn::leave);
            running.clear();
        }
    }

    /** In each step, the oldest call ends, and each channel asks to begin one. Returns the mean number of running calls. */
    private double run(int seconds) {
        long calls = 0;
        for (int step = 0; step < seconds * STEPS_PER_SECOND; step++) {
            if (!hanging && !running.isEmpty()) {
                running.remove(0).leave();
            }
            for (ConsumerIsolation channel : channels) {
                var turn = new ConsumerTurn(
                        channel, new CallSubject(CallSubject.Kind.EVENT, "", true, "row", Object::new));
                if (turn.enter(false).isEmpty()) {
                    running.add(turn);
                }
            }
            calls += running.size();
            now += Duration.ofSeconds(1).dividedBy(STEPS_PER_SECOND).toNanos();
        }
        return (double) calls / (seconds * STEPS_PER_SECOND);
    }

    @ParameterizedTest
    @CsvSource({"4, 32, 15", "8, 32, 18", "8, 20, 11", "8, 100, 30"})
    void quickCallsAreCountedAtMostOnceASecondAndStillRunSideBySide(int channelCount, int poolSize, int meanCalls) {
        deploy(channelCount, poolSize);
        run(5);
        assertThat(counts)
                .as("counts, of which the first few show that the calls are quick")
                .isBetween(1, 10);

        counts = 0;
        assertThat(run(60)).isGreaterThan(meanCalls);
        assertThat(counts).isLessThanOrEqualTo(60);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 30})
    void eightChannelsThatHangAtOnceLeaveConnectionsInAPoolOfTwenty(int quickSeconds) {
        deploy(8, 20);
        run(quickSeconds);

        hanging = true;
        run(60);

        assertThat(running).hasSizeBetween(8, 18);
    }
}
