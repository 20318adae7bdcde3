package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.CALLS;
import static org.eeoutbox.tests.delivery.SickConsumers.RUNNING;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.events;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Billing is the only consumer of a broker's channel, whose acks keep the order of arrival. */
@OutboxTest(
        beans = SickConsumers.Billing.class,
        config = {SickConsumers.CHANNELS, "outbox.consumer.timeout=1h", "outbox.consumer.slow-after=5min"})
@Tag("smoke")
class OnlyConsumerTest extends SickConsumerCase {

    private static final Duration SLOW_AFTER = Duration.ofMinutes(5);
    private static final List<String> MANY = aggregates("a", 24);

    private List<String> receive(List<Envelope> first) {
        List<Envelope> records = new ArrayList<>(first);
        MANY.forEach(each -> records.add(Records.paid(each, 1)));
        return nodes.start().receive("payments", records);
    }

    private void hangIn(String hanging) {
        SickConsumers.service = (event, metadata) -> {
            if (event.equals(hanging)) {
                answer.acquire();
            }
        };
    }

    @Test
    void oneHangingCallHoldsBackNoAck() {
        hangIn("stuck1");
        List<String> acked = receive(List.of(Records.paid("stuck", 1), Records.paid("stuck", 2)));
        eventually().until(answer::hasQueuedThreads);

        nodes.advance(SLOW_AFTER);

        passTimeUntil(Duration.ofSeconds(1), () -> acked.size() == MANY.size() + 2);
        assertThat(billed()).containsExactlyInAnyOrderElementsOf(events(MANY, 1));
        assertThat(RUNNING).hasValue(1);
        recover();
        passTimeUntil(Duration.ZERO, () -> outbox.pending().isEmpty());
        assertThat(billed().stream().filter(event -> event.startsWith("stuck"))).containsExactly("stuck1", "stuck2");
        assertThat(CALLS).doesNotHaveDuplicates();
        assertThat(log("OUTBOX-373")).isEmpty();
    }

    @Test
    void aCallThatFailsAfterItsMessageWasAckedIsNotLost() {
        SickConsumers.service = (event, metadata) -> {
            if (event.equals("stuck1")) {
                answer.acquire();
                throw new PermanentFailureException("The address is invalid.");
            }
        };
        List<String> acked = receive(List.of(Records.paid("stuck", 1)));
        eventually().until(answer::hasQueuedThreads);
        nodes.advance(SLOW_AFTER);
        eventually().until(() -> acked.size() == MANY.size() + 1);

        answer.release();

        passTimeUntil(Duration.ZERO, () -> outbox.quarantined().size() == 1);
        assertThat(CALLS).containsOnlyOnce("stuck1");
    }

    @Test
    void aConsumerThatIsMerelySlowLeavesItsBacklogInTheBroker() {
        SickConsumers.service = (event, metadata) -> answer.acquire();
        List<String> acked = receive(List.of());
        eventually().until(() -> RUNNING.get() == 1);
        nodes.advance(SLOW_AFTER);
        eventually().until(() -> RUNNING.get() == 2);
        nodes.advance(SLOW_AFTER);
        eventually().until(() -> RUNNING.get() == 3);

        answer.release();
        eventually().until(() -> billed().size() == 1);
        nodes.advance(SLOW_AFTER);
        eventually().until(() -> CALLS.size() == 4);

        assertThat(copies()).isEmpty();
        assertThat(acked).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void anOutageParksOnlyTheEventsWhoseCallsHang() {
        SickConsumers.service = (event, metadata) -> {
            if (!event.equals("quick1")) {
                answer.acquire();
            }
        };
        List<String> acked = receive(List.of(Records.paid("quick", 1)));
        eventually().until(() -> CALLS.size() == 2);

        for (int calls : List.of(2, 3, 4)) {
            nodes.advance(SLOW_AFTER);
            eventually().until(() -> RUNNING.get() == calls);
        }

        assertThat(copies()).hasSizeLessThanOrEqualTo(RUNNING.get());
        assertThat(acked).hasSizeLessThanOrEqualTo(1 + RUNNING.get());
    }

    private static List<String> copies() {
        return Stream.of("outbox_event", "outbox_waiting", "outbox_published")
                .flatMap(table -> Effects.strings("SELECT id FROM " + table).stream())
                .distinct()
                .toList();
    }
}
