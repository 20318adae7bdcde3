package org.eeoutbox.relay.delivery.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.junit.jupiter.api.Test;

class BrokerLagTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Partition FIRST = new Partition("orders", 0);
    private static final Partition SECOND = new Partition("orders", 1);

    private Instant now = Instant.parse("2027-01-01T12:00:00Z");
    private final BrokerLag lag = new BrokerLag(() -> now.toEpochMilli() * 1_000_000, () -> now);

    @Test
    void oneLatePartitionShowsBesideHealthyOnesUntilItIsDrainedOrRevoked() {
        consume(0, HOUR);
        consume(1, Duration.ZERO);

        assertThat(lag.measure(Map.of(FIRST, 500.0, SECOND, 1.0), true)).isEqualTo(HOUR);
        assertThat(lag.measure(Map.of(FIRST, 0.0, SECOND, 1.0), true)).isZero();
        assertThat(lag.measure(Map.of(FIRST, 1.0, SECOND, 1.0), true))
                .as("a new record")
                .isZero();
        consume(0, HOUR);
        assertThat(lag.measure(Map.of(SECOND, 1.0), true)).isZero();
    }

    @Test
    void aChannelIsLateWhileItIsBusyAndNotOnceItIsIdle() {
        beBusyForAMinute();
        consume(0, HOUR);
        assertThat(lag.measure(Map.of(), false)).as("between two calls").isEqualTo(HOUR);
        now = now.plusSeconds(120);

        assertThat(lag.measure(Map.of(), true)).as("in a long call").isEqualTo(HOUR);
        assertThat(lag.measure(Map.of(), false)).isZero();
    }

    @Test
    void withoutTheConnectorsFiguresAQuietPartitionStopsCounting() {
        beBusyForAMinute();
        consume(0, HOUR);
        now = now.plusSeconds(11);
        consume(1, Duration.ZERO);

        assertThat(lag.measure(Map.of(), true)).isZero();
    }

    @Test
    void theEventsOwnTimeCountsOnlyWithoutThatOfTheRecord() {
        beBusyForAMinute();
        consume(0, Duration.ofSeconds(1));
        assertThat(lag.measure(Map.of(), true)).isZero();

        lag.consumed(EventMetadata.of(Map.of("time", now.minus(HOUR).toString()), Map.of()));

        assertThat(lag.measure(Map.of(), true)).isEqualTo(HOUR);
    }

    @Test
    void aProducersClockIsNoLagWhileTheConsumerKeepsUp() {
        for (int i = 0; i < 3_000; i++) {
            consume(0, Duration.ofMinutes(2));
            now = now.plusMillis(100);
            assertThat(lag.measure(Map.of(FIRST, 1.0 + i % 5), true)).isZero();
        }
        assertThat(lag.measure(Map.of(FIRST, 1_200.0), true)).isEqualTo(Duration.ofMinutes(2));
    }

    @Test
    void withoutTheConnectorsFiguresOccasionalCallsAreNoBacklog() {
        for (int i = 0; i < 300; i++) {
            consume(0, Duration.ofMinutes(2));
            now = now.plusSeconds(1);
            assertThat(lag.measure(Map.of(), i % 3 == 0)).isZero();
        }
    }

    private void beBusyForAMinute() {
        now = now.plusSeconds(60);
        assertThat(lag.measure(Map.of(), true)).isZero();
    }

    private void consume(int partition, Duration age) {
        lag.consumed(new RecordMetadata(
                Map.of("time", "2020-01-01T00:00:00Z"),
                Map.of(),
                Map.of(
                        "topic",
                        "orders",
                        "partition",
                        "" + partition,
                        "timestamp",
                        "" + now.minus(age).toEpochMilli())));
    }
}
