package org.eeoutbox.relay.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerClockTest {

    private static final long NOW = 1_800_000_000_000L;

    private final AtomicLong nanos = new AtomicLong(-5_000_000);
    private final BrokerClock clock = new BrokerClock(nanos::get);

    @ParameterizedTest
    @CsvSource({
        Long.MAX_VALUE + ", 3600000",
        Long.MAX_VALUE + ", 1000",
        "1000, " + Long.MAX_VALUE,
        "60000, 60000",
        "604800000, 3600000"
    })
    void followsTheBrokersTimeAfterARejection(long before, long after) {
        Exception rejection = new InvalidTimestampException(
                "The timestamp should be within [" + (NOW - before) + ", " + (NOW + after) + "]");
        assertThat(clock.adjust(rejection)).isTrue();
        assertThat(clock.adjust(rejection)).as("reported once").isFalse();
        nanos.addAndGet(7_000_000);
        assertThat(clock.timestamp()).isEqualTo(NOW + 7);
    }

    @Test
    void otherFailuresLeaveTimestampsToTheProducer() {
        assertThat(clock.adjust(new KafkaException())).isFalse();
        assertThat(clock.timestamp()).isNull();
    }
}
