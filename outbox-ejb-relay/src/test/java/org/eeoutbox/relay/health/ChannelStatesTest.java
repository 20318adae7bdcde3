package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Test;

class ChannelStatesTest {

    private final OutboxMessage message =
            OutboxMessage.about("order", "42").type("t").channel("orders").build();
    private final OutboxEvent event =
            new OutboxEvent(new UUID(0, 1), message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
    private final AtomicLong now = new AtomicLong();
    private final ChannelStates states = new ChannelStates(Set.of("orders"), now::get);

    @Test
    void anUnroutableEventShowsUntilAnAck() {
        fail(0);
        now.set(Duration.ofMinutes(1).toNanos());
        assertThat(states.trouble("orders")).contains("destination unavailable");

        states.sent(event);
        states.acked(event, 1);
        assertThat(states.trouble("orders")).isEmpty();
    }

    @Test
    void itIsForgottenIfAnotherNodeRetriesIt() {
        fail(0);
        now.set(Duration.ofMinutes(2).toNanos());
        assertThat(states.trouble("orders")).isEmpty();
    }

    @Test
    void aBrokerThatDoesNotAnswerIsReportedBeforeASendFails() {
        states.sent(event);
        assertThat(states.failure("orders")).isEmpty();

        now.set(ChannelStates.PATIENCE.toNanos() + 1);
        assertThat(states.failure("orders").orElseThrow().text()).isEqualTo("no ack from the broker");

        states.acked(event, 1);
        assertThat(states.failure("orders")).isEmpty();
    }

    @Test
    void aPoisonEventSaysNothingAboutTheChannel() {
        fail(1);
        assertThat(states.trouble("orders")).isEmpty();
    }

    @Test
    void aHangingCallWithAParkedEventIsNoOutage() {
        ChannelStates both = new ChannelStates(Set.of("orders", "orders@billing"), now::get);
        OutboxMessage copy = message.toBuilder().channel("orders@billing").build();
        both.sent(event);
        both.sent(new OutboxEvent(new UUID(0, 2), copy, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 2));

        now.set(Duration.ofMinutes(3).toNanos());

        assertThat(both.isDead("orders")).isTrue();
        assertThat(both.isDead("orders@billing")).isFalse();
    }

    private void fail(int attempts) {
        states.sent(event);
        states.failed(event, new IllegalStateException());
        states.postponed(event, attempts, Duration.ofMinutes(1));
    }
}
