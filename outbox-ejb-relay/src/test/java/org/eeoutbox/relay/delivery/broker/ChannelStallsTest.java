package org.eeoutbox.relay.delivery.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.junit.jupiter.api.Test;

class ChannelStallsTest {

    private static final Duration SLOW = Duration.ofSeconds(5);

    private long now;
    private final ChannelStalls stalls = new ChannelStalls(
            TestSettings.of(OnFailure.RETRY, OptionalInt.empty(), SLOW, 0, Optional.empty()), () -> now, () -> false);

    @Test
    void theOldestFailingEventIsNamedOnceItHasOutlastedSlowAfter() {
        stalls.retrying("first", "7", new IOException("s3cret"));
        now += SLOW.toNanos() - 1;
        stalls.retrying("second", "8", new IOException());
        stalls.retrying("first", "7", new IllegalStateException("s3cret"));
        assertThat(stalls.find(List.of())).isEmpty();

        now++;
        StalledConsumer stall = stalls.find(List.of()).orElseThrow();
        assertThat(stall.eventId()).contains("7");
        assertThat(stall.elapsed()).contains(SLOW);
        assertThat(stall.reason())
                .contains("2 times (IllegalStateException)", "Other failing events: 1", "on-failure=park")
                .doesNotContain("s3cret");

        stalls.clear("first");
        assertThat(stalls.find(List.of())).isEmpty();
    }

    @Test
    void aSlowCallIsAStallAfterAMinute() {
        assertThat(stalls.find(List.of(call(59)))).isEmpty();
        assertThat(stalls.find(List.of(call(60))).orElseThrow().reason()).contains("Billing.on has not returned");
    }

    @Test
    void aConnectorThatHasStoppedComesFirst() {
        stalls.ended();
        now += SLOW.toNanos();
        stalls.ended();

        StalledConsumer stall = stalls.find(List.of(call(60))).orElseThrow();
        assertThat(stall.reason()).contains("has stopped delivering");
        assertThat(stall.elapsed()).contains(SLOW);
    }

    private static SlowCall call(int seconds) {
        return new SlowCall("orders", "billing", "Billing.on", "7", Duration.ofSeconds(seconds));
    }
}
