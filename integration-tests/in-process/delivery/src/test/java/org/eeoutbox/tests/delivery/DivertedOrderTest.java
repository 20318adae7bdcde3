package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.time.Duration;
import java.util.List;
import org.eeoutbox.Outbox;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An event follows its diverted predecessor, also when the diversion has ended in between. */
@Tag("smoke")
@OutboxTest(
        beans = SickConsumers.class,
        config = {SickConsumers.CHANNELS, "outbox.consumer.slow-after=5min", "outbox.consumer.timeout=1h"})
@Tag("guard")
class DivertedOrderTest extends SickConsumerCase {

    /** Both events are in one claim, which has found the aggregate without parked events. */
    @Test
    void withinOneClaim() {
        SickConsumers.service = (event, metadata) -> answer.acquire();
        nodes.start();
        fire("orders", List.of("hanging"), 1);
        eventually().until(answer::hasQueuedThreads);
        nodes.advance(Duration.ofMinutes(5));
        awaitShipped(List.of("hanging1"));
        Effects.update("UPDATE outbox_channel SET paused_since = CURRENT_TIMESTAMP WHERE channel = 'orders@billing'");
        String copies = "SELECT id FROM outbox_event WHERE channel = 'orders@billing' AND aggregateid = 'a'";
        SickConsumers.onShipping = event -> {
            if (!Effects.strings(copies).isEmpty()) {
                recover();
                eventually().until(() -> !log("OUTBOX-374").isEmpty());
            }
        };

        Outbox appender = beans.select(Outbox.class).get();
        outbox.inTransaction(() -> {
            SickConsumers.append(appender, "orders", List.of("a"), 1);
            SickConsumers.append(appender, "orders", List.of("a"), 2);
        });
        awaitShipped(List.of("a1", "a2"));
        Effects.update("UPDATE outbox_channel SET paused_since = NULL");

        passTimeUntil(Duration.ZERO, () -> billed().size() == 3);
        assertThat(billed()).containsExactly("hanging1", "a1", "a2");
    }

    @Test
    void fromABroker() {
        SickConsumers.service = (event, metadata) -> answer.acquire();
        Nodes.Node node = nodes.startWithoutRelay();
        List<String> first = node.receive("payments", List.of(Records.paid("hanging", 1), Records.paid("a", 1)));
        eventually().until(answer::hasQueuedThreads);
        nodes.advance(Duration.ofMinutes(5));
        eventually().until(() -> first.size() == 2);
        recover();
        eventually().until(() -> !log("OUTBOX-374").isEmpty());

        List<String> second = node.receive("payments", List.of(Records.paid("a", 2)));
        eventually().until(() -> second.size() == 1);
        nodes.start();

        passTimeUntil(Duration.ZERO, () -> billed().size() == 3);
        assertThat(billed()).containsExactly("hanging1", "a1", "a2");
    }
}
