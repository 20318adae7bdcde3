package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.CALLS;
import static org.eeoutbox.tests.delivery.SickConsumers.RUNNING;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.log;
import static org.eeoutbox.tests.delivery.SickConsumers.shipped;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator takes away the copy of an event that was parked while its call hangs. The call has no timeout. */
@Tag("smoke")
@OutboxTest(
        beans = SickConsumers.class,
        config = {SickConsumers.CHANNELS, "outbox.consumer.slow-after=5min", "outbox.consumer.timeout=off"})
class HangingCallOperationsTest extends SickConsumerCase {

    private static final Intent WHY = Intent.because("It hangs.");

    /** Returns the id of the copy. */
    private UUID hangIn(Nodes.Node node, String channel) {
        SickConsumers.service = (event, metadata) -> {
            if (event.equals("a1")) {
                answer.acquire();
            }
        };
        if (channel.equals("payments")) {
            node.receive(channel, List.of(Records.paid("a", 1), Records.paid("a", 2)));
        } else {
            fire(channel, List.of("a"), 1);
            fire(channel, List.of("a"), 2);
        }
        eventually().until(answer::hasQueuedThreads);
        nodes.advance(Duration.ofMinutes(5));
        awaitShipped(List.of("a1", "a2"));
        String first = " WHERE channel = '" + channel + "@billing' AND sequence = 1";
        String query = "SELECT id FROM outbox_event" + first + " UNION SELECT id FROM outbox_waiting" + first;
        return UUID.fromString(eventually()
                .until(() -> Effects.strings(query), ids -> !ids.isEmpty())
                .get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "orders, discard, a2",
        "payments, discard, a2",
        "orders, skip, a2",
        "orders, repair, repaired a2",
        "orders, erase, ''"
    })
    void theCallIsRolledBackAndItsAggregateGoesOn(String channel, String operation, String effects) {
        UUID copy = hangIn(nodes.start(), channel);
        eventually().until(() -> waiting("id", "reason = 'running'").contains(copy.toString()));

        OutboxOperations operations = outbox.operations();
        switch (operation) {
            case "discard" -> operations.discard(copy, WHY);
            case "skip" -> operations.skip(new AggregateKey("orders@billing", "order", "a"), copy, WHY);
            case "repair" -> operations.repair(copy, Repair.payload("{\"name\":\"repaired\"}".getBytes(UTF_8)), WHY);
            default -> operations.erase(new AggregateKey("orders", "order", "a"), true, WHY);
        }

        eventually().until(() -> !answer.hasQueuedThreads());
        passTimeUntil(Duration.ZERO, () -> outbox.pending().isEmpty());
        assertThat(String.join(" ", billed())).isEqualTo(effects);
        assertThat(shipped()).containsExactly("a1", "a2");
        assertThat(log("OUTBOX-323")).as("failures of the consumer").isEmpty();
    }

    @Test
    void theSameIfTheNodeOfTheCallHasNotClaimedTheCopy() {
        UUID copy = hangIn(nodes.startWithoutRelay(), "payments");

        assertThat(outbox.operations().discard(copy, WHY).done()).isTrue();

        eventually().until(() -> !answer.hasQueuedThreads());
        nodes.start();
        passTimeUntil(Duration.ZERO, () -> outbox.pending().isEmpty());
        assertThat(billed()).containsExactly("a2");
    }

    @Test
    void theSameIfTheEventIsDiscardedJustBeforeItWouldBeParked() {
        SickConsumers.service = (event, metadata) -> answer.acquire();
        nodes.start();
        fire("orders", List.of("a"), 1);
        eventually().until(answer::hasQueuedThreads);
        List<String> running = eventually().until(() -> waiting("id", "reason = 'running'"), ids -> !ids.isEmpty());

        outbox.operations().discard(UUID.fromString(running.get(0)), WHY);
        nodes.advance(Duration.ofMinutes(5));

        eventually().until(() -> RUNNING.get() == 0);
        assertThat(Effects.all()).isEmpty();
    }

    @Test
    void aCallWhoseCopyNobodyTouchesCommits() {
        Nodes.Node node = nodes.start();
        hangIn(node, "orders");
        nodes.advance(Duration.ofMinutes(1));
        node.awaitWatchdog();

        recover();

        assertDrained(List.of("a"), 2);
        assertThat(CALLS).containsExactly("a1", "a2");
    }
}
