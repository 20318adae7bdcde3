package org.eeoutbox.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.engine.RelayConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RetryDelaysTest {

    private static final RelayConfig.Retry DEFAULTS =
            new RelayConfig.Retry(10, Duration.ofSeconds(1), Duration.ofMinutes(5));

    @ParameterizedTest
    @CsvSource({"SKIP, 0, 255", "SKIP, 1, 511", "NACK, 0, 255", "NACK, 1, 511", "RETRY, 1, 151", "PARK, 1, 151"})
    void attemptsThatEndTakeFourToNineMinutes(OnFailure onFailure, double jitter, long seconds) {
        RetryDelays delays = new RetryDelays(RetryPolicy.of(DEFAULTS), onFailure, () -> jitter);

        long nanos = IntStream.range(1, DEFAULTS.maxAttempts())
                .mapToLong(delays::afterAttempt)
                .sum();

        assertThat(Duration.ofNanos(nanos).toSeconds()).isEqualTo(seconds);
    }

    @ParameterizedTest
    @EnumSource
    void aConsumersOwnDelaysAreNotCutToThirtySeconds(OnFailure onFailure) {
        RetryDelays delays = new RetryDelays(new RetryPolicy(DEFAULTS, true, List.of()), onFailure, () -> 1);

        assertThat(delays.afterAttempt(1000)).isEqualTo(DEFAULTS.maxDelay().toNanos());
        assertThat(delays.afterOutage(1000)).isEqualTo(Duration.ofSeconds(30).toNanos());
    }

    @ParameterizedTest
    @EnumSource
    void anOutageIsRetriedEveryThirtySeconds(OnFailure onFailure) {
        assertThat(new RetryDelays(RetryPolicy.of(DEFAULTS), onFailure, () -> 1).afterOutage(1000))
                .isEqualTo(Duration.ofSeconds(30).toNanos());
    }
}
