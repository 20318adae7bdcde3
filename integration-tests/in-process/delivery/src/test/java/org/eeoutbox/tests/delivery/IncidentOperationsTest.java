package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.events;
import static org.eeoutbox.tests.delivery.SickConsumers.shipped;

import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bulk discards and retries on a running node, with consumers that reject gaps. No back-off ends by itself. */
@Tag("smoke")
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.attempts.min-delay=1h",
            "outbox.consumer.slow-after=1d",
            "outbox.inbox.billing.order=reject",
            "outbox.inbox.shipping.order=reject",
            "outbox.consumer.timeout=off",
            "outbox.consumer.orders.circuit-breaker=false"
        })
class IncidentOperationsTest extends SickConsumerCase {

    private static final Intent WHY = Intent.because("OPS-17");
    private static final EventCriteria ALL = EventCriteria.in(EventState.WAITING);
    private static final List<String> A = List.of("a");

    /** Publishes a1, pauses a channel, fires a2 to a5, and discards those with some sequences on that channel. */
    private List<String> discardDuringAPause(String channel, String sequences) {
        nodes.start();
        fire("orders", A, 1);
        assertDrained(A, 1);
        if (channel.equals("orders")) {
            pauseOrders();
        } else {
            goDown();
        }
        for (int sequence = 2; sequence <= 5; sequence++) {
            fire("orders", A, sequence);
        }
        String rows = "SELECT id FROM " + (channel.equals("orders") ? "outbox_event" : "outbox_waiting")
                + " WHERE channel = '" + channel + "'";
        eventually().until(() -> Effects.strings(rows).size() == 4);
        List<String> notes = new ArrayList<>();
        for (String id : Effects.strings(rows + " AND sequence IN (" + sequences + ") ORDER BY sequence")) {
            notes.addAll(outbox.operations()
                    .discardUnpublished(ALL.id(UUID.fromString(id)), WHY, step -> {})
                    .notes());
        }
        recover();
        outbox.operations().resume(channel, WHY);
        fire("orders", A, 6);
        return notes;
    }

    /** A claim that has locked its shard before the pause would still read an event that is fired after it. */
    private void pauseOrders() {
        outbox.operations().pause("orders", WHY);
        Effects.strings("SELECT shard FROM outbox_shard WHERE channel = 'orders' FOR UPDATE");
    }

    private static void goDown() {
        SickConsumers.service = (event, metadata) -> {
            throw new ConnectException("Connection refused");
        };
    }

    @Test
    void successorsAreAcceptedAtOnce() {
        assertThat(discardDuringAPause("orders", "2, 4")).noneMatch(note -> note.contains("gap"));

        awaitShipped(List.of("a6"));
        assertThat(billed()).containsExactly("a1", "a3", "a5", "a6").isEqualTo(shipped());
    }

    @Test
    void theEventAfterADiscardedNewestOneIsAcceptedAtItsRetry() {
        assertThat(discardDuringAPause("orders", "4, 5")).anyMatch(note -> note.contains("order=reject"));

        passTimeUntil(Duration.ZERO, () -> billed().contains("a6") && shipped().contains("a6"));
        assertThat(billed()).containsExactly("a1", "a2", "a3", "a6").isEqualTo(shipped());
    }

    @Test
    void discardedCopiesAffectOneConsumer() {
        assertThat(discardDuringAPause("orders@billing", "2, 4")).noneMatch(note -> note.contains("gap"));

        passTimeUntil(Duration.ZERO, () -> billed().contains("a6") && shipped().contains("a6"));
        assertThat(billed()).containsExactly("a1", "a2", "a4", "a6");
        assertThat(shipped()).hasSize(6);
    }

    @Test
    void anEventThatIsParkedAfterThePreviewIsDiscardedToo() {
        nodes.start();
        fire("orders", A, 1);
        assertDrained(A, 1);
        pauseOrders();
        fire("orders", A, 2);
        EventCriteria wrong = ALL.channel("orders").includeParked();
        DiscardReport preview = outbox.operations().discardUnpublished(wrong, WHY.asDryRun(), step -> {});
        goDown();
        outbox.operations().resume("orders", WHY);
        fire("orders", A, 3);
        eventually()
                .until(() -> Effects.strings("SELECT id FROM outbox_published").size() == 3
                        && Effects.strings("SELECT id FROM outbox_waiting").size() == 2);

        DiscardReport result =
                outbox.operations().discardUnpublished(wrong.between(Instant.EPOCH, preview.until()), WHY, step -> {});

        assertThat(result.outcome()).isEqualTo(preview.outcome());
        recover();
        passTimeUntil(Duration.ofHours(1), () -> billed().contains("a3"));
        assertThat(billed()).containsExactly("a1", "a3");
    }

    private List<String> failThirty(String channel) {
        goDown();
        nodes.start();
        List<String> aggregates = aggregates("a", 30);
        fire(channel, aggregates, 1);
        eventually().until(() -> waiting("id", "reason = 'retry'").size() == 30);
        return events(aggregates, 1);
    }

    @Test
    void oneRetryEndsTheBackOffOfThirtyEvents() {
        List<String> events = failThirty("orders");
        recover();

        assertThat(outbox.operations().retry(ALL.consumer("billing"), WHY).explanation())
                .endsWith("now: 30.");

        eventually().untilAsserted(() -> assertThat(billed()).containsExactlyInAnyOrderElementsOf(events));
    }

    @Test
    void behindAnOpenBreakerAllFollowTheNextProbe() {
        List<String> events = failThirty("returns");

        assertThat(outbox.operations()
                        .retry(ALL.consumer("billing"), WHY.asDryRun())
                        .explanation())
                .contains("open circuit breaker");
        recover();
        outbox.operations().retry(ALL.consumer("billing"), WHY);
        eventually().until(() -> {
            nodes.advance(Duration.ofSeconds(10));
            return !billed().isEmpty();
        });

        eventually().untilAsserted(() -> assertThat(billed()).containsExactlyInAnyOrderElementsOf(events));
    }
}
