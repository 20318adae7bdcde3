package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.CALLS;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.events;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.delivery.isolation.ConsumerIsolation;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the circuit breaker, an outage of billing's service needs no operator. A retry is due only when the test makes it so. */
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.attempts.max=2",
            "outbox.attempts.min-delay=1h",
            "outbox.consumer.slow-after=1d",
            "outbox.consumer.timeout=off",
            "outbox.consumer.returns.concurrency=4"
        })
@Tag("smoke")
class ConsumerOutageTest extends SickConsumerCase {

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);

    /** The events whose call was told that it is the last. */
    private final List<String> last = new CopyOnWriteArrayList<>();

    private void goDown() {
        SickConsumers.service = (event, metadata) -> {
            if (metadata.isLastAttempt()) {
                last.add(event);
            }
            throw new ConnectException("Connection refused");
        };
    }

    @Test
    void anOutageThatOutlastsAllAttemptsQuarantinesNothingAndDrainsInOrder() {
        goDown();
        List<String> all = aggregates("a", 12);
        nodes.start();
        fire("orders", all, 1);
        fire("orders", all, 2);
        awaitShipped(events(all, 2));
        eventually().until(() -> log("OUTBOX-375").size() == 1);

        // Each aggregate is called more often than its attempts allow.
        passTimeUntil(
                PROBE_INTERVAL,
                () -> events(all, 1).stream()
                        .allMatch(event -> CALLS.stream().filter(event::equals).count() > 3));

        assertThat(outbox.quarantined()).isEmpty();
        assertThat(last).isEmpty();
        assertThat(CALLS).allMatch(event -> event.endsWith("-1"));
        eventually()
                .until(() -> !waiting("error", "error_kind = 'circuit-open'").isEmpty());
        recover();
        passTimeUntil(PROBE_INTERVAL, () -> !billed().isEmpty());
        assertDrained(all, 2);
        assertThat(log("OUTBOX-376")).hasSize(1);
    }

    @Test
    void aLastAttemptWaitsWhileFurtherAggregatesKeepFailing() {
        // A failure that has taken five minutes keeps the question open for ten.
        SickConsumers.service = (event, metadata) -> {
            goDown();
            nodes.advance(Duration.ofMinutes(5));
            throw new ConnectException("Connection timed out");
        };
        nodes.start();
        fire("orders", List.of("first"), 1);
        passTimeUntil(
                Duration.ZERO,
                () -> !waiting("id", "reason = 'running' AND attempts = 1").isEmpty());
        List<String> others = aggregates("a", 5);

        fire("orders", others, 1);

        eventually().until(() -> log("OUTBOX-375").size() == 1);
        assertThat(last).isEmpty();
        recover();
        passTimeUntil(PROBE_INTERVAL, () -> !billed().isEmpty());
        assertDrained(Stream.concat(Stream.of("first"), others.stream()).toList(), 1);
    }

    @Test
    void eachEventIsCalledOnceAndThenOnlyAsAProbeAndAStopDoesNotWaitForThose() {
        goDown();
        Nodes.Node node = nodes.start();
        fire("orders", aggregates("a", 6), 1);
        eventually().until(() -> log("OUTBOX-375").size() == 1);
        long start = System.nanoTime();
        List<String> later = aggregates("b", 60);

        fire("orders", later, 1);

        awaitShipped(events(later, 1));
        eventually().until(() -> CALLS.containsAll(events(later, 1)));
        long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
        assertThat(CALLS.stream().filter(event -> event.startsWith("b")).count())
                .isLessThanOrEqualTo(later.size() + 2 + seconds / 2);
        assertThat(waiting("id", "aggregateid LIKE 'b%' AND attempts > 0")).isEmpty();
        node.stop(Duration.ofMinutes(5));
        assertThat(outbox.pending()).hasSize(66);
    }

    @Test
    void redeliveredEventsNeitherCloseItNorHoldUpItsProbes() {
        Nodes.Node node = nodes.start();
        List<Envelope> old = aggregates("old", 30).stream()
                .map(aggregate -> Records.paid(aggregate, 1))
                .toList();
        node.receive("payments", old);
        eventually().until(() -> billed().size() == old.size());
        goDown();
        node.receive(
                "payments",
                aggregates("a", 6).stream().map(each -> Records.paid(each, 1)).toList());
        eventually().until(() -> log("OUTBOX-375").size() == 1);

        List<String> acked = node.receive("payments", old);

        eventually().until(() -> acked.size() == old.size() && outbox.pending().size() == 6);
        assertThat(log("OUTBOX-376")).isEmpty();
        assertThat(billed()).hasSameSizeAs(old);
    }

    @Test
    void afterOneSuccessInAnOutageTheEventsThatHaveOnlyWaitedOpenItAgain() {
        goDown();
        Nodes.Node node = nodes.start();
        fire("orders", aggregates("a", 20), 1);
        eventually().until(() -> log("OUTBOX-375").size() == 1);
        passTimeUntil(
                PROBE_INTERVAL,
                () -> waiting("id", "error_kind = 'circuit-open' AND attempts = 0")
                                .size()
                        >= 14);
        SickConsumers.service = (event, metadata) -> goDown();

        passTimeUntil(PROBE_INTERVAL, () -> log("OUTBOX-376").size() == 1);

        ConsumerIsolation billing = node.engine.isolation("orders", "billing");
        passTimeUntil(Duration.ZERO, billing::isCircuitOpen);
        assertThat(waiting("id", "attempts = 0")).hasSizeGreaterThanOrEqualTo(5);
    }

    @Test
    void aFewPoisonEventsEndInQuarantineAndPermanentFailuresAndWaitsDoNotCount() {
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("permanent")) {
                throw new PermanentFailureException("The address is invalid.");
            }
            if (event.startsWith("waits")) {
                throw new RetryAfterException("Too many requests", Duration.ofHours(1));
            }
            if (metadata.isLastAttempt()) {
                last.add(event);
            }
            throw new IllegalStateException("No tax rate");
        };
        nodes.start();
        List<String> poison = aggregates("poison", 5);
        fire("orders", aggregates("permanent", 6), 1);
        fire("orders", aggregates("waits", 6), 1);
        fire("orders", poison, 1);

        passTimeUntil(Duration.ofSeconds(1), () -> outbox.quarantined().size() == 11);

        assertThat(last).containsExactlyInAnyOrderElementsOf(events(poison, 1));
        assertThat(log("OUTBOX-375")).isEmpty();
    }

    /** Only calls that run beside the last one can open the breaker meanwhile. */
    @Test
    void aCallThatWasToldItIsTheLastQuarantinesAlthoughTheBreakerOpensMeanwhile() {
        SickConsumers.service = (event, metadata) -> {
            if (metadata.isLastAttempt()) {
                last.add(event);
                answer.acquire();
            }
            throw new ConnectException("Connection refused");
        };
        nodes.start();
        fire("returns", List.of("early"), 1);
        passTimeUntil(Duration.ofSeconds(1), answer::hasQueuedThreads);
        List<String> others = aggregates("a", 8);
        fire("returns", others, 1);
        eventually().until(() -> log("OUTBOX-375").size() == 1);

        answer.release();

        eventually().until(() -> outbox.quarantined().size() == 1);
        assertThat(last).containsExactly("early1");
        recover();
        passTimeUntil(PROBE_INTERVAL, () -> billed().size() == others.size());
        assertThat(outbox.quarantined()).hasSize(1);
    }

    @Test
    void poisonEventsDoNotKeepItOpenAndAreQuarantinedAfterTheOutage() {
        goDown();
        List<String> poison = aggregates("poison", 5);
        nodes.start();
        fire("orders", Stream.concat(poison.stream(), Stream.of("well")).toList(), 1);
        eventually().until(() -> log("OUTBOX-375").size() == 1);
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("poison")) {
                throw new IllegalStateException("No tax rate");
            }
        };

        passTimeUntil(PROBE_INTERVAL, () -> outbox.quarantined().size() == poison.size());

        assertThat(billed()).containsExactly("well1");
    }
}
