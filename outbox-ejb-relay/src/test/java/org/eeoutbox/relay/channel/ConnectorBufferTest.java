package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectorBufferTest {

    private final AtomicLong now = new AtomicLong(-5);
    private final Queue<ConnectorBuffer.Entry> handedOver = new ArrayDeque<>();
    private ConnectorBuffer buffer = new ConnectorBuffer(Duration.ofSeconds(10), now::get);

    private static OutboxEvent event() {
        OutboxMessage message = OutboxMessage.about("order", "42")
                .type("order.placed")
                .channel("orders")
                .json("{}")
                .build();
        return new OutboxEvent(UUID.randomUUID(), message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
    }

    @BeforeEach
    void publish() {
        assertThat(buffer.publish(event(), handedOver::add)).isNotDone();
    }

    private boolean stalledAfter(int seconds) {
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
        return buffer.isStalled();
    }

    @Test
    void stallsAfterTheTimeout() {
        assertThat(stalledAfter(0)).isFalse();
        assertThat(stalledAfter(10)).isFalse();
        assertThat(stalledAfter(1)).isTrue();
    }

    @Test
    void idleTimeDoesNotCount() {
        handedOver.remove().ack();
        now.addAndGet(Duration.ofSeconds(1000).toNanos());
        publish();
        assertThat(stalledAfter(10)).isFalse();
        assertThat(stalledAfter(1)).isTrue();
    }

    @Test
    void aNackRestartsTheTimeout() {
        stalledAfter(0);
        stalledAfter(9);
        publish();
        handedOver.remove().nack(new IllegalStateException());
        assertThat(stalledAfter(9)).isFalse();
        assertThat(stalledAfter(2)).isTrue();
    }

    @Test
    void theTimeoutDoublesUntilThereIsAResponse() {
        stalledAfter(0);
        assertThat(stalledAfter(11)).isTrue();
        assertThat(stalledAfter(11)).isFalse();
        assertThat(stalledAfter(10)).isTrue();
        publish();
        handedOver.remove().ack();
        stalledAfter(0);
        assertThat(stalledAfter(11)).isTrue();
    }

    @Test
    void doublesUpToTenMinutes() {
        stalledAfter(0);
        for (int i = 0; i < 20; i++) {
            stalledAfter(601);
        }
        assertThat(stalledAfter(601)).isTrue();
    }

    @Test
    void aNewConnectionKeepsTheBackOffWhateverTheOldOneAcks() {
        assertThat(stalledAfter(11)).isTrue();
        buffer = buffer.forNewConnection();
        publish();
        handedOver.remove().ack();
        assertThat(stalledAfter(20)).isFalse();
        assertThat(stalledAfter(1)).isTrue();
    }

    @Test
    void anEventIsHandedOverAgainIfTheHandOverThrew() {
        OutboxEvent event = event();
        assertThatThrownBy(() -> buffer.publish(event, entry -> {
                    throw new IllegalStateException("cancelled");
                }))
                .hasMessage("cancelled");
        assertThat(buffer.publish(event, ConnectorBuffer.Entry::ack)).isCompleted();
    }
}
