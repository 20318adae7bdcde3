package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.shipped;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.eeoutbox.Outbox;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs {@link SickConsumers} on a node with the real relay, and a pool of 20 connections. */
abstract class SickConsumerCase {

    /** Billing's calls wait here while its service does not answer. */
    final Semaphore answer = new Semaphore(0);

    @Inject
    TestOutbox outbox;

    @Inject
    @Any
    Instance<Object> beans;

    Nodes nodes;

    @BeforeEach
    void prepare() {
        SickConsumers.begin();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        recover();
        try {
            eventually().until(() -> SickConsumers.RUNNING.get() == 0);
        } finally {
            nodes.close();
            SickConsumers.end();
        }
    }

    /** The service answers the calls that wait, and all further ones. */
    void recover() {
        SickConsumers.service = (event, metadata) -> {};
        answer.release(1_000);
    }

    void fire(String channel, List<String> aggregates, int sequence) {
        Outbox appender = beans.select(Outbox.class).get();
        outbox.inTransaction(() -> SickConsumers.append(appender, channel, aggregates, sequence));
    }

    static List<String> waiting(String columns, String condition) {
        return Effects.strings("SELECT " + columns + " FROM outbox_waiting WHERE " + condition);
    }

    void awaitShipped(List<String> events) {
        eventually().untilAsserted(() -> assertThat(shipped()).containsAll(events));
    }

    /** Lets the nodes' time pass in steps, and ends the rows' delays, until a condition holds. */
    void passTimeUntil(Duration step, Callable<Boolean> condition) {
        eventually().until(() -> {
            if (condition.call()) {
                return true;
            }
            nodes.advance(step);
            Nodes.makeRetriesDue();
            return false;
        });
    }

    /** Waits until nothing is left, and asserts that both consumers have each event once and in order. */
    void assertDrained(List<String> aggregates, int eventsEach) {
        int all = aggregates.size() * eventsEach;
        passTimeUntil(
                Duration.ZERO,
                () -> billed().size() >= all
                        && shipped().size() >= all
                        && outbox.pending().isEmpty());
        assertThat(outbox.quarantined()).isEmpty();
        for (List<String> effects : List.of(billed(), shipped())) {
            assertThat(effects).hasSize(all);
            for (String aggregate : aggregates) {
                assertThat(effects.stream().filter(event -> event.startsWith(aggregate)))
                        .containsExactlyElementsOf(IntStream.rangeClosed(1, eventsEach)
                                .mapToObj(sequence -> aggregate + sequence)
                                .toList());
            }
        }
    }
}
