package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.spi.broker.SendAbortedException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Ledger.Paid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a consumer's exceptions lead to, and what it is told about its attempts, with the real relay and delivery engine. */
@OutboxTest(
        beans = {
            VerdictsTest.Consumers.class,
            VerdictsTest.Sold.class,
            VerdictsTest.Charged.class,
            VerdictsTest.Refunds.class
        },
        config = {
            "outbox.attempts.max=3",
            "outbox.attempts.min-delay=10ms",
            "outbox.attempts.max-delay=20ms",
            "mp.messaging.incoming.skipping.connector=smallrye-kafka",
            "mp.messaging.incoming.endless.connector=smallrye-kafka",
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "mp.messaging.incoming.pair.connector=smallrye-kafka",
            "mp.messaging.incoming.unaware.connector=smallrye-kafka",
            "outbox.consumer.unaware.on-failure=skip",
            "outbox.consumer.unaware.attempts.max=1",
            "outbox.consumer.skipping.on-failure=skip",
            "outbox.consumer.batched.on-failure=skip",
            "outbox.consumer.batched.batch-size=5",
            "outbox.consumer.batched.attempts.max=1",
            "outbox.consumer.pair.on-failure=skip",
            "outbox.consumer.pair.timeout=1h",
            "outbox.consumer.pair.attempts.max=1",
            "outbox.consumer.local.on-failure=retry",
            "outbox.consumer.endless.on-failure=retry",
            "outbox.consumer.endless.timeout=off"
        })
@Tag("full")
class VerdictsTest {

    /** Each call's attempt, with an exclamation mark if it is the last. */
    static final List<String> SEEN = new CopyOnWriteArrayList<>();

    /** What the next calls throw. Once it is empty, they succeed. */
    static final Queue<Exception> FAILURES = new ConcurrentLinkedQueue<>();

    static final Semaphore GATE = new Semaphore(0);

    private static volatile Nodes nodes;

    @Outboxed(aggregate = "order", type = "sold", channel = "local")
    public record Sold(@AggregateId String id) {}

    @Outboxed(aggregate = "order", type = "charged", channel = "charges")
    public record Charged(@AggregateId String id) {}

    @ApplicationScoped
    public static class Refunds {
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void refund() {
            Effects.add("refunded");
        }
    }

    @ApplicationScoped
    public static class Consumers {
        @Inject
        Refunds refunds;

        private static void call(EventMetadata event) throws Exception {
            SEEN.add(event.attempt() + (event.isLastAttempt() ? "!" : ""));
            failIfDue();
        }

        private static void failIfDue() throws Exception {
            Exception failure = FAILURES.poll();
            if (failure != null) {
                throw failure;
            }
        }

        @Incoming("charges")
        @Idempotent("charges")
        public void charge(Charged order, EventMetadata event) throws Exception {
            try {
                failIfDue();
            } catch (Exception e) {
                if (event.isLastAttempt()) {
                    refunds.refund();
                }
                throw e;
            }
            Effects.add("paid");
        }

        @Incoming("unaware")
        @Idempotent("unaware")
        public void unaware(Paid paid, EventMetadata event) throws Exception {
            failIfDue();
            Effects.add("paid");
        }

        @Incoming("local")
        @Idempotent("local")
        public void local(Sold sold, EventMetadata event) throws Exception {
            call(event);
        }

        @Incoming("skipping")
        @Idempotent("skipping")
        public void skipping(Paid paid, EventMetadata event) throws Exception {
            call(event);
        }

        @Incoming("endless")
        @Idempotent("endless")
        public void endless(Paid paid, EventMetadata event) throws Exception {
            call(event);
        }

        @Incoming("parking")
        @Idempotent("parking")
        public void parking(Paid paid, EventMetadata event) throws Exception {
            call(event);
        }

        @Incoming("batched")
        @Idempotent("batched")
        public void batched(Paid paid, EventMetadata event) throws Exception {
            call(event);
        }

        @Incoming("pair")
        @Idempotent("first")
        public void first(Paid paid, EventMetadata event) throws Exception {
            call(event);
        }

        @Incoming("pair")
        @Idempotent("second")
        public void second(Paid paid) {
            nodes.hangDespiteInterrupt(GATE, Duration.ofHours(1));
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Event<Sold> sold;

    @Inject
    Event<Charged> charged;

    @Inject
    @Any
    Instance<Object> beans;

    @BeforeEach
    void prepare() {
        SEEN.clear();
        FAILURES.clear();
        GATE.drainPermits();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        GATE.release(100);
        nodes.close();
    }

    private static void failTimes(int times) {
        for (int i = 0; i < times; i++) {
            FAILURES.add(new IllegalStateException("It fails."));
        }
    }

    private void deliver(String channel, Envelope... events) {
        List<String> acked = nodes.start().receive(channel, List.of(events));
        eventually().until(() -> acked.size() == events.length);
    }

    private void fire() {
        outbox.inTransaction(() -> sold.fire(new Sold("a")));
        nodes.start();
    }

    private static List<String> awaitQuarantine() {
        return eventually()
                .until(
                        () -> Effects.strings("SELECT attempts || ' ' || error_kind FROM outbox_quarantine"),
                        rows -> !rows.isEmpty());
    }

    @Test
    void aLocalEventsAttemptsAreThoseOfItsRowAndAWaitUsesNone() {
        failTimes(1);
        FAILURES.add(new RetryAfterException("Busy.", Duration.ZERO));
        failTimes(2);

        fire();

        assertThat(awaitQuarantine()).containsExactly("3 IllegalStateException");
        assertThat(SEEN).containsExactly("1", "2", "2", "3!");
    }

    @Test
    void anOutageDuringTheLastAttemptUsesNone() {
        failTimes(2);
        FAILURES.add(new OutboxStoreException("It is down."));

        deliver("skipping", Records.paid("a", 1));

        assertThat(SEEN).containsExactly("1", "2", "3!", "3!");
    }

    @Test
    void aMessagesLastAttemptPrecedesItsSkipAndAnOutageUsesNone() {
        failTimes(1);
        FAILURES.add(new OutboxStoreException("It is down."));
        failTimes(3);

        deliver("skipping", Records.paid("a", 1));

        assertThat(SEEN).containsExactly("1", "2", "2", "3!");
    }

    @Test
    void aMessageThatIsRetriedForEverHasNoLastAttempt() {
        failTimes(4);

        deliver("endless", Records.paid("a", 1));

        assertThat(SEEN).containsExactly("1", "2", "3", "4", "5");
    }

    @Test
    void aMessageWaitsByTheClockOfItsNodeAndUsesNoAttempt() {
        FAILURES.add(new RetryAfterException("Busy.", Duration.ofHours(1)));
        Nodes.Node node = nodes.start();
        List<String> acked = node.receive("endless", List.of(Records.paid("a", 1)));
        eventually().until(() -> !node.engine.retryAge("endless").isZero());
        int polls = node.polls.get();
        eventually().until(() -> node.polls.get() > polls + 3);
        assertThat(SEEN).containsExactly("1");

        // The wait begins only when the scheduler has the event back, which one jump could precede.
        eventually().until(() -> {
            nodes.advance(Duration.ofHours(1));
            return acked.size() == 1;
        });

        assertThat(SEEN).containsExactly("1", "1");
    }

    @Test
    void theCallThatParksIsNotCounted() {
        failTimes(5);

        deliver("parking", Records.paid("a", 1));

        assertThat(awaitQuarantine()).containsExactly("3 IllegalStateException");
        assertThat(SEEN).containsExactly("1", "1", "2", "3!");
    }

    @Test
    void aCallInABatchIsToldWhatASingleCallWouldBe() {
        deliver("batched", Records.paid("a", 1), Records.paid("b", 1), Records.paid("c", 1));

        assertThat(SEEN).containsExactly("1!", "1!", "1!");
    }

    @Test
    void aConsumersExceptionCannotPassForOneOfTheRelay() {
        FAILURES.addAll(List.of(new SendAbortedException(), new TimeoutException(), new TimeoutException()));

        fire();

        assertThat(awaitQuarantine()).containsExactly("3 TimeoutException");
        assertThat(SEEN).containsExactly("1", "2", "3!");
    }

    @Test
    void onlyAConflictAndALostConnectionAreRepeatedWithoutAnAttempt() {
        FAILURES.add(new SQLException("Record has changed since last read", "HY000", 1020));
        FAILURES.add(new SQLTransientConnectionException("A trigger's error", "45000", 1644));
        FAILURES.add(new SQLException("Connection reset", "08006"));
        FAILURES.add(new SQLException("Lock wait timeout exceeded", "40001", 1205));
        failTimes(1);

        deliver("skipping", Records.paid("a", 1));

        assertThat(SEEN).containsExactly("1", "1", "2", "2", "3!");
    }

    /** Another call would succeed, so the order would be both refunded and paid. 40001 is a deadlock. */
    @ParameterizedTest
    @ValueSource(strings = {"08001", "40001"})
    void noCallFollowsOneThatHasActedOnBeingTheLast(String state) {
        Effects.create();
        failTimes(3); // The first call parks the event, and is not counted.
        FAILURES.add(new SQLException("The bank's database has failed.", state));

        outbox.inTransaction(() -> charged.fire(new Charged("a")));
        nodes.start();

        eventually()
                .until(() -> !Effects.strings(
                                "SELECT id FROM outbox_quarantine UNION SELECT id FROM outbox_published WHERE channel LIKE '%@%'")
                        .isEmpty());
        assertThat(Effects.all()).containsExactly("refunded");
        assertThat(awaitQuarantine()).containsExactly("3 SQLException");
    }

    /** The lost connection may be a stale one of the outbox's own pool, and the event would be skipped for it. */
    @Test
    void aConsumerThatDoesNotAskIsCalledAgainAlsoInItsLastAttempt() {
        Effects.create();
        FAILURES.add(new SQLException("Connection reset", "08006"));

        deliver("unaware", Records.paid("a", 1));

        assertThat(Effects.all()).containsExactly("paid");
    }

    @Test
    void aVerdictStandsIfALaterConsumersCallHangs() {
        FAILURES.add(new PermanentFailureException("No."));

        deliver("pair", Records.paid("a", 1));

        assertThat(SEEN).containsExactly("1!");
    }

    @Test
    void aMessageThatCannotBeReadUsesUpTheChannelsAttempts() {
        EventMetadata unreadable = new EventMetadata() {
            @Override
            public Optional<String> attribute(String name) {
                if (name.equals("id")) {
                    return Optional.of("broken");
                }
                throw new IllegalArgumentException("Unreadable.");
            }

            @Override
            public Optional<String> header(String name) {
                return Optional.empty();
            }
        };

        deliver("skipping", new Envelope(unreadable, new byte[0]), Records.paid("a", 1));

        assertThat(SEEN).containsExactly("1");
    }
}
