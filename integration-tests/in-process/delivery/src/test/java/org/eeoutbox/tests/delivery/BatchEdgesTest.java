package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Ledger.SCRIPTS;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Edges.Shipped;
import org.eeoutbox.tests.delivery.Ledger.Booked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where batches and retries meet their neighbours. The channels "single" and "batched" differ only in the batch size. */
@OutboxTest(
        beans = {Ledger.class, Edges.class},
        config = {
            "outbox.attempts.max=1",
            "outbox.channel.bookings.on-quarantine=skip",
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.slow.connector=smallrye-kafka",
            "mp.messaging.incoming.timed.connector=smallrye-kafka",
            "mp.messaging.incoming.mixed.connector=smallrye-kafka",
            "mp.messaging.incoming.single.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "outbox.consumer.single.concurrency=1",
            "outbox.consumer.single.on-failure=skip",
            "outbox.consumer.single.slow-after=1h",
            "outbox.consumer.single.timeout=1h",
            "outbox.consumer.batched.batch-size=5",
            "outbox.consumer.batched.on-failure=skip",
            "outbox.consumer.batched.slow-after=1h",
            "outbox.consumer.batched.timeout=1h",
            "outbox.consumer.shipments.batch-size=5",
            "outbox.consumer.shipments.slow-after=1h",
            "outbox.consumer.shipments.on-failure=retry"
        })
@Tag("smoke")
@Tag("guard")
class BatchEdgesTest {

    @Inject
    TestOutbox outbox;

    @Inject
    Event<Shipped> shipped;

    @Inject
    Event<Booked> booked;

    @Inject
    @Any
    Instance<Object> beans;

    private final Semaphore gate = new Semaphore(0);
    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Ledger.reset();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        gate.release(1000);
        nodes.close();
    }

    static List<Envelope> events(String names) {
        return Stream.of(names.split(" "))
                .map(name -> Records.paid(name.substring(0, 1), Long.parseLong(name.substring(1))))
                .toList();
    }

    private void deliver(String channel, String names) {
        Nodes.Node node = nodes.start();
        List<String> acked = node.receive(channel, events(names));
        eventually().until(() -> acked.size() == events(names).size());
        node.stop();
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void theTimeoutEndsACommitThatHangs(String channel) {
        deliver(channel, "w1 w2");
        SCRIPTS.put(
                "a1",
                books -> Ledger.registry().registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        try {
                            nodes.hang(gate, Duration.ofHours(1));
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }

                    @Override
                    public void afterCompletion(int status) {}
                }));

        Nodes.Node node = nodes.start();
        node.receive(channel, events("a1 b1 c1"));

        eventually()
                .untilAsserted(() -> assertThat(Effects.all())
                        .as("slow: %s, stalled: %s", node.engine.slowCalls(), node.engine.stalledConsumers())
                        .contains("b1", "c1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void entityListenersRunWithinTheCallsInterceptors(String channel) {
        deliver(channel, "w1 w2");
        Effects.update("INSERT INTO Stock (id, amount) VALUES ('a1', 0), ('b1', 0)");
        SCRIPTS.put("a1", books -> books.em().find(Edges.Stock.class, "a1").amount++);
        SCRIPTS.put("b1", books -> books.em().find(Edges.Stock.class, "b1").amount++);

        deliver(channel, "a1 b1");

        assertThat(Effects.strings("SELECT changedBy FROM Stock ORDER BY id")).containsExactly("user-a1", "user-b1");
    }

    @Test
    void aCommitThatWasAbortedWhileItHungDeliversNothing() {
        deliver("batched", "w1 w2");
        AtomicBoolean first = new AtomicBoolean(true);
        SCRIPTS.put(
                "a1",
                books -> TransactionImple.getTransaction().registerSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        if (first.getAndSet(false)) {
                            nodes.hangDespiteInterrupt(gate, Duration.ofHours(1));
                            Thread.interrupted();
                            Effects.add("late");
                        }
                    }

                    @Override
                    public void afterCompletion(int status) {}
                }));
        Nodes.Node node = nodes.start();
        node.receive("batched", events("a1 b1 c1"));
        eventually().untilAsserted(() -> assertThat(Effects.all()).contains("b1", "c1"));
        assertThat(node.engine.slowCalls()).isNotEmpty();

        gate.release();

        eventually().until(() -> node.engine.slowCalls().isEmpty());
        assertThat(Effects.all()).doesNotHaveDuplicates().doesNotContain("late");
    }

    @Test
    void aBatchThatTheDatabaseRollsBackAfterItsLastCallIsDeliveredAgain() {
        deliver("batched", "w1 w2");
        AtomicBoolean first = new AtomicBoolean(true);
        SCRIPTS.put(
                "a1",
                books -> Ledger.registry().registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        if (first.getAndSet(false)) {
                            Effects.update("ROLLBACK");
                        }
                    }

                    @Override
                    public void afterCompletion(int status) {}
                }));

        deliver("batched", "a1 b1 c1");

        assertThat(first).isFalse();
        assertThat(Effects.all()).containsExactlyInAnyOrder("w1", "w2", "a1", "b1", "c1");
    }

    @Test
    void anEventThatHasWaitedIsDeliveredSingly() {
        List<String> names = IntStream.range(0, 30).mapToObj(i -> "n" + i).toList();
        names.forEach(name -> SCRIPTS.put(name, books -> {
            throw new RetryAfterException("Busy.", Duration.ofHours(1));
        }));
        outbox.inTransaction(() -> names.forEach(name -> shipped.fire(new Shipped(name, name))));
        Nodes.Node first = nodes.start();
        eventually().until(() -> waits() == names.size());
        first.stop();
        SCRIPTS.clear();

        names.forEach(name ->
                outbox.operations().release(new AggregateKey("shipments", "order", name), Intent.because("test")));
        nodes.start();

        eventually().until(() -> Effects.all().size() == names.size());
        assertThat(Ledger.transactions()).hasSameSizeAs(names);
    }

    private static int waits() {
        return Effects.strings("SELECT id FROM outbox_waiting WHERE error_kind = 'retry-after'")
                .size();
    }

    @Test
    void republishedPermanentFailuresOfOneAggregateAreAllCalled() {
        List<String> names = List.of("a1", "a2", "a3");
        Nodes.Node node = nodes.start();
        for (String name : names) {
            SCRIPTS.put(name, books -> {
                throw new PermanentFailureException("No.");
            });
            outbox.inTransaction(() -> booked.fire(new Booked("a", name)));
            eventually()
                    .until(() ->
                            Effects.strings("SELECT id FROM outbox_quarantine").size() == names.indexOf(name) + 1);
        }
        node.stop();
        SCRIPTS.clear();

        outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("test"), done -> {});
        nodes.start();

        eventually().untilAsserted(() -> assertThat(Effects.all()).containsExactlyInAnyOrderElementsOf(names));
    }
}
