package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Local consumers that are slow, hang or fail, with the real relay and delivery engine. */
@OutboxTest(
        beans = LocalIsolationTest.App.class,
        config = {
            "outbox.shards=4",
            "outbox.relay.max-hold=1s",
            "outbox.relay.send-timeout=10ms",
            "outbox.attempts.max=3",
            "outbox.attempts.min-delay=1h",
            "outbox.consumer.jobs.slow-after=100ms",
            "outbox.consumer.jobs.circuit-breaker=false",
            "outbox.consumer.timed.timeout=300ms",
            "outbox.channels=single",
            "outbox.consumer.single.timeout=1h",
            "outbox.consumer.single.on-failure=retry",
            "outbox.consumer.single.spare-threads=0"
        })
@Tag("smoke")
public class LocalIsolationTest {

    static final List<String> CALLS = new CopyOnWriteArrayList<>();
    static volatile Semaphore gate;

    public static class App {
        @Outboxed(aggregate = "job", type = "job", channel = "jobs")
        public record Job(@AggregateId String id, String how) {}

        @Outboxed(aggregate = "job", type = "timed", channel = "timed")
        public record Timed(@AggregateId String id, String how) {}

        @ApplicationScoped
        public static class Audit {
            @Incoming("single")
            public void on(String event) {
                Effects.add("audited");
            }
        }

        @ApplicationScoped
        public static class Consumers {
            /** Returns by itself, after its run has been abandoned. */
            @Incoming("single")
            public void stubborn(String event) {
                CALLS.add("stubborn");
                gate.acquireUninterruptibly();
            }

            /** Without the inbox, so that a repeated call shows as a second effect. */
            @Incoming("jobs")
            public void on(Job job) throws Exception {
                work(job.id(), job.how());
            }

            @Incoming("timed")
            @Idempotent("timed")
            public void timed(Timed job) throws Exception {
                work(job.id(), job.how());
            }

            private static void work(String id, String how) throws Exception {
                CALLS.add(id);
                switch (how) {
                    case "waits" -> gate.acquire();
                    case "ignores interrupts" -> gate.acquireUninterruptibly();
                    case "second database" -> throw new SQLException("Connection refused", "08001");
                    case "timeout" -> throw new TimeoutException();
                    default -> {}
                }
                Effects.add(id + " " + how);
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Event<App.Job> jobs;

    @Inject
    Event<App.Timed> timed;

    @Inject
    @Any
    Instance<Object> beans;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        CALLS.clear();
        gate = new Semaphore(0);
        Effects.create();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        gate.release(1000);
        nodes.close();
    }

    private void fire(String prefix, int count, String how) {
        outbox.inTransaction(() -> IntStream.range(0, count).forEach(i -> jobs.fire(new App.Job(prefix + i, how))));
    }

    private static List<String> errors(String kind) {
        return Effects.strings("SELECT error FROM outbox_waiting WHERE error_kind = '" + kind + "'");
    }

    @Test
    void twoHangingCallsDelayOnlyTheirAggregatesAndCanBeDiscarded() {
        Nodes.Node node = nodes.start();
        fire("hang", 2, "waits");
        fire("hang", 2, "successor");
        eventually().until(() -> CALLS.size() == 2);
        fire("healthy", 20, "ok");

        eventually()
                .untilAsserted(
                        () -> assertThat(Effects.all()).hasSize(20).allMatch(effect -> effect.startsWith("healthy")));
        eventually()
                .untilAsserted(() -> assertThat(node.engine.slowCalls())
                        .hasSize(2)
                        .allMatch(call -> call.method().endsWith("Consumers.on")));
        eventually()
                .untilAsserted(() -> assertThat(errors("running"))
                        .hasSize(2)
                        .allMatch(text -> text.contains("Consumers.on has been running")));

        for (String id : Effects.strings("SELECT id FROM outbox_waiting WHERE reason = 'running'")) {
            assertThat(outbox.operations()
                            .discard(UUID.fromString(id), Intent.because("It hangs."))
                            .done())
                    .isTrue();
        }
        eventually()
                .untilAsserted(
                        () -> assertThat(Effects.all()).hasSize(22).contains("hang0 successor", "hang1 successor"));
        eventually()
                .until(() ->
                        node.engine.slowCalls().isEmpty() && outbox.pending().isEmpty());
    }

    @Test
    void callsThatOutlastTheirClaimAndTheSendTimeoutAreNotRepeatedOnTwoNodes() {
        fire("slow", 30, "waits");
        fire("slow", 30, "successor");
        List<Nodes.Node> both = List.of(nodes.start(), nodes.start());

        // Each node has one thread and eight spare ones.
        eventually()
                .until(() ->
                        both.stream().allMatch(node -> node.engine.slowCalls().size() == 9));
        eventually().untilAsserted(() -> assertThat(errors("running")).hasSize(18));
        List<String> due = Effects.strings("SELECT MAX(available_at) FROM outbox_waiting");
        eventually()
                .untilAsserted(() -> assertThat(Effects.strings("SELECT MIN(available_at) FROM outbox_waiting")
                                .get(0))
                        .isGreaterThan(due.get(0)));
        assertThat(both).allSatisfy(node -> assertThat(node.engine.slowCalls()).hasSize(9));
        gate.release(1000);

        eventually().until(() -> outbox.pending().isEmpty());
        assertThat(CALLS).hasSize(60);
        assertThat(Effects.all()).hasSize(60).doesNotHaveDuplicates();
        IntStream.range(0, 30)
                .forEach(i -> assertThat(Effects.all())
                        .containsSubsequence("slow" + i + " waits", "slow" + i + " successor"));
    }

    @Test
    void anOutageOfASecondDatabaseIsNotOneOfTheChannel() {
        fire("failing", 300, "second database");
        fire("late", 1, "timeout");
        fire("healthy", 20, "ok");
        nodes.start();

        eventually().untilAsserted(() -> assertThat(Effects.all()).hasSize(20));
        eventually()
                .untilAsserted(() -> assertThat(Effects.strings("SELECT error FROM outbox_waiting WHERE attempts = 1"))
                        .hasSize(301)
                        .allMatch(error -> error.startsWith(App.Consumers.class.getName() + ".on: ")));
        assertThat(nodes.unavailable).isEmpty();
        assertThat(outbox.quarantined()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"waits", "ignores interrupts"})
    void aTimeoutCountsAnAttemptAndNothingOfTheCallCommits(String how) {
        Nodes.Node node = nodes.start();
        outbox.inTransaction(() -> timed.fire(new App.Timed("1", how)));

        eventually()
                .untilAsserted(() -> assertThat(errors("CallTimeoutException"))
                        .singleElement()
                        .asString()
                        .contains("Consumers.timed", "outbox.consumer.timed.timeout"));
        assertThat(Effects.strings("SELECT attempts FROM outbox_waiting")).containsExactly("1");

        gate.release(1000);
        eventually().until(() -> {
            Effects.update(
                    "UPDATE outbox_waiting SET available_at = CURRENT_TIMESTAMP, attempts = 1 WHERE reason = 'retry'");
            return outbox.pending().isEmpty() && node.engine.slowCalls().isEmpty();
        });
        assertThat(Effects.all()).containsExactly("1 " + how);
        assertThat(CALLS).hasSizeGreaterThan(1);
    }

    @Test
    void anIgnoredInterruptCountsOnceAlsoWithoutASpareThread() {
        Nodes.Node node = nodes.start();
        outbox.inTransaction(() -> beans.select(Outbox.class)
                .get()
                .append(OutboxMessage.about("job", "1")
                        .type("any")
                        .channel("single")
                        .json("{}")
                        .build()));
        eventually().until(gate::hasQueuedThreads);
        nodes.advance(Duration.ofHours(1));
        node.awaitWatchdog();
        nodes.advance(Duration.ofSeconds(1)); // For so long an interrupted call may go on.
        node.awaitWatchdog();
        eventually()
                .until(() -> node.engine.slowCalls().stream()
                        .anyMatch(call -> call.method().endsWith("stubborn")));

        gate.release();

        eventually()
                .untilAsserted(() -> assertThat(errors("CallTimeoutException")).hasSize(1));
        assertThat(CALLS).containsExactly("stubborn");
        assertThat(Effects.all()).containsExactly("audited");
    }

    @Test
    void aCallThatIsInterruptedByAShutdownCostsNoAttempt() {
        Nodes.Node node = nodes.start();
        fire("hang", 1, "waits");
        eventually().until(() -> errors("running").size() == 1);

        node.stop();
        eventually().until(() -> node.engine.slowCalls().isEmpty());

        assertThat(Effects.strings("SELECT attempts FROM outbox_waiting")).containsExactly("0");
        assertThat(Effects.all()).isEmpty();
    }
}
