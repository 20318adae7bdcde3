package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.CALLS;
import static org.eeoutbox.tests.delivery.SickConsumers.RUNNING;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.events;
import static org.eeoutbox.tests.delivery.SickConsumers.log;
import static org.eeoutbox.tests.delivery.SickConsumers.shipped;

import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With {@code park}, shipping stays on time while billing is sick. A call becomes slow only when the test lets five minutes pass, so
 * no spare thread helps shipping out.
 */
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.attempts.max=1000",
            "outbox.consumer.timeout=1h",
            "outbox.consumer.slow-after=5min",
            "outbox.consumer.returns.batch-size=10",
            "outbox.consumer.refunds@billing.park-slower-than=1s",
            "outbox.consumer.orders.concurrency=2",
            "outbox.consumer.orders.circuit-breaker=false"
        })
@Tag("smoke")
class DiversionTest extends SickConsumerCase {

    private static final List<String> MANY = aggregates("a", 24);

    private Nodes.Node node;
    private List<String> acked;

    private static int concurrency(String channel) {
        return channel.equals("orders") ? 2 : 1;
    }

    /** Two events of each aggregate. */
    private void send(String channel, List<String> aggregates) {
        if (channel.equals("payments")) {
            acked = node.receive(
                    channel,
                    Stream.of(1, 2)
                            .flatMap(sequence -> aggregates.stream().map(each -> Records.paid(each, sequence)))
                            .toList());
        } else {
            fire(channel, aggregates, 1);
            fire(channel, aggregates, 2);
        }
    }

    /** The first call fails after four seconds, and every later one is still on its way to that. */
    private void failSlowly() {
        AtomicBoolean first = new AtomicBoolean(true);
        SickConsumers.service = (event, metadata) -> {
            if (first.getAndSet(false)) {
                nodes.advance(Duration.ofSeconds(4));
            } else {
                answer.acquire();
            }
            throw new HttpTimeoutException("request timed out");
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "returns", "payments"})
    void aConsumerThatFailsSlowly(String channel) {
        node = nodes.start();
        failSlowly();
        send(channel, List.of("first"));
        awaitShipped(List.of("first1", "first2"));

        send(channel, MANY);

        awaitShipped(events(MANY, 2));
        assertThat(RUNNING.get()).as("calls at once").isLessThanOrEqualTo(concurrency(channel));
        assertThat(billed()).isEmpty();
        assertThat(log("OUTBOX-373"))
                .singleElement()
                .asString()
                .contains("'billing' of channel '" + channel + "' is diverted, since a call has failed after 4");
        recover();
        assertDrained(Stream.concat(Stream.of("first"), MANY.stream()).toList(), 2);
        assertThat(log("OUTBOX-374")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "payments"})
    void aConsumerThatHangsHoldsBackNotEvenTheEventsThatItHangsIn(String channel) {
        node = nodes.start();
        SickConsumers.service = (event, metadata) -> answer.acquireUninterruptibly();
        send(channel, MANY);
        eventually().until(() -> RUNNING.get() == concurrency(channel));

        nodes.advance(Duration.ofMinutes(5));

        awaitShipped(events(MANY, 2));
        eventually().until(() -> !channel.equals("payments") || acked.size() == 2 * MANY.size());
        recover();
        assertDrained(MANY, 2);
        assertThat(CALLS).doesNotHaveDuplicates();
    }

    @Test
    void aSecondHangIsIsolatedLikeTheFirst() {
        node = nodes.start();
        SickConsumers.service = (event, metadata) -> answer.acquire();
        send("payments", MANY);
        eventually().until(answer::hasQueuedThreads);
        nodes.advance(Duration.ofMinutes(5));
        awaitShipped(events(MANY, 2));
        recover();
        assertDrained(MANY, 2);
        answer.drainPermits();
        SickConsumers.service = (event, metadata) -> answer.acquire();
        List<String> later = aggregates("b", 5);

        send("payments", later);
        eventually().until(answer::hasQueuedThreads);
        nodes.advance(Duration.ofMinutes(5));

        awaitShipped(events(later, 2));
        assertThat(log("OUTBOX-373")).hasSize(2);
    }

    @Test
    void aCallThatEndsAfterItsEventWasParkedStillCountsAsPermanentOrAsAWait() {
        node = nodes.start();
        SickConsumers.service = (event, metadata) -> {
            answer.acquire();
            throw event.equals("invalid1")
                    ? new PermanentFailureException("The address is invalid.")
                    : new RetryAfterException("Too many requests", Duration.ofHours(1));
        };
        fire("orders", List.of("invalid", "limited"), 1);
        eventually().until(() -> RUNNING.get() == 2);
        nodes.advance(Duration.ofMinutes(5));
        awaitShipped(List.of("invalid1", "limited1"));

        answer.release(1_000);

        eventually().until(() -> outbox.quarantined().size() == 1 && waiting("error_kind = 'retry-after'") == 1);
        assertThat(CALLS).containsExactlyInAnyOrder("invalid1", "limited1");
        assertThat(log("OUTBOX-362")).isEmpty();
    }

    @Test
    void theCopyOfAnEventWhoseCallStillRunsOnAnotherNodeTakesEffectOnceAndInOrder() {
        SickConsumers.service = (event, metadata) -> answer.acquire();
        node = nodes.startWithoutRelay();
        send("payments", List.of("a"));
        eventually().until(answer::hasQueuedThreads);
        nodes.advance(Duration.ofMinutes(5));
        awaitShipped(List.of("a1", "a2"));

        nodes.start();

        eventually().until(() -> waiting("reason IN ('running', 'retry')") > 0);
        assertThat(CALLS).containsExactly("a1");
        recover();
        assertDrained(List.of("a"), 2);
        assertThat(CALLS).containsExactly("a1", "a2");
    }

    @Test
    void parkedEventsThatFailSlowlyDelayNoConsumer() {
        node = nodes.start();
        List<String> poison = aggregates("poison", 10);
        SickConsumers.service = (event, metadata) -> {
            throw new IllegalStateException("No tax rate");
        };
        fire("orders", poison, 1);
        eventually().until(() -> waiting("attempts > 0") == poison.size());
        AtomicBoolean first = new AtomicBoolean(true);
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("poison")) {
                if (first.getAndSet(false)) {
                    nodes.advance(Duration.ofSeconds(4));
                } else {
                    answer.acquire();
                }
                throw new HttpTimeoutException("request timed out");
            }
        };
        passTimeUntil(Duration.ZERO, () -> answer.getQueueLength() == 1);

        fire("orders", MANY, 1);

        awaitShipped(events(MANY, 1));
        eventually().untilAsserted(() -> assertThat(billed()).containsExactlyInAnyOrderElementsOf(events(MANY, 1)));
        assertThat(answer.getQueueLength())
                .as("retries, which get half of the calls")
                .isEqualTo(1);
        recover();
        passTimeUntil(Duration.ofSeconds(10), () -> billed().size() == poison.size() + MANY.size());
        assertDrained(Stream.concat(poison.stream(), MANY.stream()).toList(), 1);
    }

    private static int waiting(String condition) {
        return waiting("id", condition).size();
    }

    @Test
    void aConsumerThatIsMerelySlowIsDivertedOnlyByItsKey() {
        node = nodes.start();
        SickConsumers.service = (event, metadata) -> nodes.advance(Duration.ofSeconds(2));
        fire("orders", List.of("unset"), 1);
        awaitShipped(List.of("unset1"));
        assertThat(log("OUTBOX-373")).isEmpty();
        fire("refunds", List.of("set"), 1);
        awaitShipped(List.of("set1"));
        SickConsumers.service = (event, metadata) -> answer.acquire();

        fire("refunds", MANY, 1);

        awaitShipped(events(MANY, 1));
        recover();
        assertDrained(Stream.concat(Stream.of("unset", "set"), MANY.stream()).toList(), 1);
        assertThat(CALLS).doesNotHaveDuplicates();
    }

    @Test
    void oneTenantsOutageDoesNotDivertAnother() {
        node = nodes.start();
        failSlowly();
        SickConsumers.Service sick = SickConsumers.service;
        SickConsumers.service = (event, metadata) -> {
            if (metadata.tenant().orElseThrow().equals("sick")) {
                sick.call(event, metadata);
            }
        };
        node.receive("payments", ofTenant("sick", MANY));
        awaitShipped(events(MANY, 1));
        eventually().until(answer::hasQueuedThreads);
        List<String> others = aggregates("b", 5);

        // This node would deliver a copy, so the database refuses any.
        Effects.update("ALTER TABLE outbox_event ADD CONSTRAINT no_copy CHECK (aggregateid NOT LIKE '%b_-')");
        node.receive("payments", ofTenant("well", others));

        eventually().untilAsserted(() -> assertThat(billed()).containsExactlyElementsOf(events(others, 1)));
        assertThat(log("OUTBOX-373")).singleElement().asString().contains("for the tenant 'sick'");
        recover();
        assertDrained(Stream.concat(others.stream(), MANY.stream()).toList(), 1);
    }

    private static List<Envelope> ofTenant(String tenant, List<String> aggregates) {
        return aggregates.stream()
                .map(aggregate -> with(Records.paid(aggregate, 1), TenantNames.ATTRIBUTE, tenant))
                .toList();
    }

    private static Envelope with(Envelope event, String attribute, String value) {
        Map<String, String> attributes = new HashMap<>(event.metadata().attributes());
        attributes.put(attribute, value);
        return new Envelope(EventMetadata.of(attributes, Map.of()), event.payload());
    }

    @Test
    void aDivertedConsumerIsStillCalledWithWhatParkingWouldReorderOrCannotStore() {
        node = nodes.startWithoutRelay();
        failSlowly();
        node.receive("payments", List.of(Records.at(2, Records.paid("a", 2))));
        awaitShipped(List.of("a2"));
        recover();

        node.receive(
                "payments",
                List.of(
                        Records.at(1, Records.paid("a", 1)),
                        Records.paid("diverted", 1),
                        new Envelope(Records.paid("object", 1).metadata(), new SickConsumers.Paid("object1"))));

        awaitShipped(List.of("a1", "diverted1", "object1"));
        eventually().untilAsserted(() -> assertThat(billed()).contains("a1", "object1"));
    }

    @Test
    void aNodeThatDeliversNoCopiesFindsOutWithANewEventThatTheConsumerIsBack() {
        node = nodes.startWithoutRelay();
        failSlowly();
        node.receive("payments", List.of(Records.paid("failed", 1), Records.paid("diverted", 1)));
        eventually().until(() -> outbox.pending().size() == 2);
        recover();
        nodes.advance(Duration.ofSeconds(30));

        node.receive("payments", List.of(Records.paid("probe", 1), Records.paid("later", 1)));

        eventually().until(() -> shipped().size() == 4 && billed().contains("probe1"));
        node.receive("payments", List.of(Records.paid("last", 1)));
        eventually().until(() -> billed().contains("last1"));
        assertThat(CALLS).doesNotContain("diverted1");
    }
}
