package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.shipped;

import java.time.Duration;
import java.util.List;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With {@code order=reject}, parking a broker's message needs a row of the inbox that the message's own call has locked. */
@OutboxTest(
        beans = SickConsumers.class,
        config = {SickConsumers.CHANNELS, "outbox.inbox.billing.order=reject", "outbox.consumer.timeout=1h"})
@Tag("smoke")
class RejectedGapsHangTest extends SickConsumerCase {

    @Test
    void theEventOfAHangingCallWaitsForItAndOtherAggregatesGoOn() {
        SickConsumers.service = (event, metadata) -> answer.acquire();
        Nodes.Node node = nodes.start();
        node.receive("payments", List.of(Records.paid("a", 1), Records.paid("b", 1)));
        eventually().until(answer::hasQueuedThreads);

        nodes.advance(Duration.ofSeconds(5));

        awaitShipped(List.of("b1"));
        node.awaitWatchdog();
        assertThat(shipped()).containsExactly("b1");
        assertThat(Effects.strings(
                        "SELECT session_id FROM information_schema.sessions WHERE session_state = 'BLOCKED'"))
                .isEmpty();
        recover();
        assertDrained(List.of("a", "b"), 1);
    }
}
