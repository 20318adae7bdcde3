package org.eeoutbox.relay.delivery.schedule;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallTimesTest {

    private final CallTimes times = new CallTimes();

    @Test
    void aConsumersCallsAddUp() {
        assertThat(times.busiest()).isEmpty();

        times.add("billing", 10);
        times.add("shipping", 15);
        times.add("billing", 10);

        assertThat(times.busiest()).contains("billing");
    }

    @Test
    void anEarlierIncidentFades() {
        times.add("billing", SECONDS.toNanos(3_600));
        for (int call = 0; call < 60; call++) {
            times.add("shipping", SECONDS.toNanos(1));
        }

        assertThat(times.busiest()).contains("shipping");
    }
}
