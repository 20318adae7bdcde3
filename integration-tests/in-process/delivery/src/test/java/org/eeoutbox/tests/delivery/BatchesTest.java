package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Ledger.CALLS;
import static org.eeoutbox.tests.delivery.Ledger.SCRIPTS;
import static org.eeoutbox.tests.delivery.Ledger.transactions;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.naming.NamingException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Ledger.Account;
import org.eeoutbox.tests.delivery.Ledger.Booked;
import org.eeoutbox.tests.delivery.Ledger.Placed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code batch-size}, with the real relay and delivery engine. With one thread, a subscription reads ahead before the first
 * call, so its batches are known. A single counted attempt drops an event.
 */
@OutboxTest(
        beans = Ledger.class,
        config = {
            "outbox.attempts.max=1",
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.slow.connector=smallrye-kafka",
            "mp.messaging.incoming.timed.connector=smallrye-kafka",
            "mp.messaging.incoming.mixed.connector=smallrye-kafka",
            "outbox.consumer.payments.batch-size=5",
            "outbox.consumer.payments.on-failure=skip",
            "outbox.consumer.payments.slow-after=1h",
            "outbox.consumer.parking.batch-size=5",
            "outbox.consumer.parking.slow-after=1h",
            "outbox.inbox.parking.order=reject",
            "outbox.consumer.slow.batch-size=5",
            "outbox.consumer.slow.on-failure=skip",
            "outbox.consumer.slow.slow-after=10m",
            "outbox.consumer.timed.batch-size=5",
            "outbox.consumer.timed.on-failure=skip",
            "outbox.consumer.timed.slow-after=1h",
            "outbox.consumer.timed.timeout=10m",
            "outbox.consumer.mixed.batch-size=5",
            "outbox.consumer.mixed.on-failure=skip",
            "outbox.consumer.mixed.slow-after=1h",
            "outbox.consumer.orders.batch-size=5",
            "outbox.consumer.orders.slow-after=1h",
            "outbox.consumer.slow.timeout=1h"
        })
@Tag("smoke")
@Tag("guard")
public class BatchesTest {

    /** The {@code slow-after} of the channel {@code slow}, and the {@code timeout} of {@code timed}. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @Inject
    TestOutbox outbox;

    @Inject
    Event<Placed> placed;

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

    /** Each name is an aggregate and a digit, its sequence. */
    private static List<Envelope> events(String names) {
        return Stream.of(names.split(" "))
                .map(name -> Records.paid(
                        name.substring(0, name.length() - 1), Long.parseLong(name.substring(name.length() - 1))))
                .toList();
    }

    private void deliver(String channel, String names) {
        deliver(channel, events(names));
    }

    private void deliver(String channel, List<Envelope> events) {
        Nodes.Node node = nodes.start();
        List<String> acked = node.receive(channel, events);
        eventually().until(() -> acked.size() == events.size());
        assertThat(acked).isEqualTo(events.stream().map(e -> e.metadata().id()).toList());
        eventually().until(() -> Effects.strings("SELECT id FROM outbox_event").isEmpty());
        node.stop();
    }

    private static void fail(Ledger.Books books) {
        throw new IllegalStateException("It fails.");
    }

    @Test
    void waitingEventsShareATransactionAndAreAckedAfterItsCommit() {
        SCRIPTS.put("b2", books -> gate.acquire());
        SCRIPTS.put("a2", books -> books.fire(new Booked("a", "fired")));
        List<String> acked = nodes.start().receive("payments", events("a1 b1 a2 b2 a3 c1 c2"));
        eventually().until(() -> CALLS.contains("b2"));
        assertThat(acked).isEmpty();
        assertThat(transactions()).isEmpty();

        gate.release();

        eventually().until(() -> acked.size() == 7 && Effects.all().size() == 8);
        assertThat(transactions()).containsExactlyInAnyOrder("a1 a2 a3 b1 b2", "c1 c2", "fired");
    }

    @Test
    void eachCallFindsTheChangesOfTheEarlierOnes() {
        SCRIPTS.put("a1", books -> {
            Account account = new Account();
            account.id = "x";
            books.em().persist(account);
        });
        SCRIPTS.put("a2", books -> Effects.update("UPDATE Account SET balance = balance + 10"));
        SCRIPTS.put("a3", books -> books.em().find(Account.class, "x").balance++);

        deliver("payments", "a1 a2 a3");

        assertThat(transactions()).containsExactly("a1 a2 a3");
        assertThat(Effects.strings("SELECT balance FROM Account")).containsExactly("11");
    }

    @Test
    void onlyAnEventThatFailsAloneCountsAnAttempt() {
        Effects.update("INSERT INTO Account (id, balance) VALUES ('taken', 0)");
        SCRIPTS.put("a2", BatchesTest::fail);
        SCRIPTS.put("b2", books -> Ledger.registry().setRollbackOnly());
        SCRIPTS.put("c2", books -> {
            Account duplicate = new Account();
            duplicate.id = "taken";
            books.em().persist(duplicate);
        });
        SCRIPTS.put("d2", books -> atCompletion(() -> fail(books), () -> {}));
        SCRIPTS.put("e2", books -> {
            throw new AssertionError("An error.");
        });

        for (String each : List.of("a", "b", "c", "d", "e")) {
            deliver("payments", each + "1 " + each + "2 " + each + "3");
        }

        assertThat(transactions()).containsExactly("a1", "a3", "b1", "b3", "c1", "c3", "d1", "d3", "e1", "e3");
    }

    @Test
    void onlyTheSingleCallIsToldThatItIsTheLast() {
        SCRIPTS.put("asks2", BatchesTest::fail);

        deliver("payments", "asks1 asks2");

        assertThat(CALLS).filteredOn(call -> call.endsWith("last")).containsExactly("last");
    }

    @Test
    void neitherTheDeadlockOfABatchNorThatOfItsVictimCountsAnAttempt() {
        AtomicInteger deadlocks = new AtomicInteger(2);
        SCRIPTS.put("a2", books -> {
            if (deadlocks.getAndDecrement() > 0) {
                throw new SQLException("deadlock detected", "40P01");
            }
        });

        deliver("payments", "a1 a2 a3 a4 a5 a6 a7");

        assertThat(transactions()).containsExactly("a1", "a2", "a3", "a4", "a5", "a6", "a7");
    }

    @Test
    void aDuplicateIsNotCalledAndAnInterceptedCallLeavesNoKey() {
        deliver("payments", "a1 a2");
        deliver("payments", "a2 a3 b1 b1");
        assertThat(CALLS).containsExactlyInAnyOrder("a1", "a2", "a3", "b1");

        deliver("payments", "filtered1 c1");

        assertThat(Effects.all()).containsExactlyInAnyOrder("a1", "a2", "a3", "b1", "c1");
        assertThat(Effects.strings("SELECT event_id FROM outbox_inbox")).hasSize(5);
    }

    @Test
    void consumersThatCannotShareATransactionGetTheirEventsSingly() {
        SCRIPTS.put("apart-a3", BatchesTest::fail);

        deliver("mixed", "a1 a2 a3");

        assertThat(transactions())
                .containsExactlyInAnyOrder("a1 a2 a3", "apart-a1", "apart-a2", "plain-a1", "plain-a2", "plain-a3");
        assertThat(CALLS).doesNotHaveDuplicates();
    }

    @Test
    void aBatchPassesNeitherAParkedEventNorAGapThatIsRejected() {
        SCRIPTS.put("a1", BatchesTest::fail);
        deliver("parking", "a1");
        deliver("parking", List.of(Records.paid("b", 1), Records.of("noted", "b", 2), Records.paid("b", 3)));
        deliver("parking", "a2 b4 a3 b5");
        assertThat(transactions()).containsExactly("b1 b3", "b4 b5");

        deliver("parking", "b7 c1");

        assertThat(transactions()).containsExactly("b1 b3", "b4 b5", "c1");
        assertThat(CALLS).doesNotContain("a2", "a3", "b7");
    }

    @Test
    void aSlowCallIsRepeatedAloneAndItsNeighboursGoOn() {
        assertNeighboursPass(books -> nodes.hang(gate, LIMIT));
    }

    @Test
    void theNeighboursOfACallThatIgnoresTheInterruptGoOn() {
        AtomicInteger running = new AtomicInteger();
        assertNeighboursPass(books -> {
            if (running.incrementAndGet() > 1) {
                throw new IllegalStateException("The event is called twice at once.");
            }
            nodes.hangDespiteInterrupt(gate, LIMIT);
            Thread.interrupted();
            running.decrementAndGet();
            Effects.add("late");
        });
        assertThat(Effects.all()).containsOnlyOnce("late");
    }

    @Test
    void onlyTheCallThatExceedsTheTimeoutCountsAnAttempt() {
        deliver("payments", "warm1 warm2");
        SCRIPTS.put("a2", books -> nodes.hangDespiteInterrupt(gate, LIMIT));

        deliver("timed", "a1 a2 a3 b1");

        assertThat(Effects.all()).containsExactlyInAnyOrder("warm1", "warm2", "a1", "a3", "b1");
        assertThat(CALLS).containsOnlyOnce("a2");
    }

    private void assertNeighboursPass(Ledger.Script hanging) {
        deliver("slow", "warm1 warm2");
        SCRIPTS.put("b2", hanging);
        List<String> acked = nodes.start().receive("slow", events("a1 b1 b2 b3 c1"));

        eventually().untilAsserted(() -> assertThat(Effects.all()).contains("a1", "b1", "c1"));
        assertThat(Effects.all()).doesNotContain("b2", "b3");
        gate.release(1000);

        eventually().until(() -> acked.size() == 5);
        assertThat(Effects.all()).doesNotHaveDuplicates().containsSubsequence("b1", "b2", "b3");
    }

    @Test
    void aLocalAggregatesEventsShareTransactionsInTheirOrder() {
        List<String> names = IntStream.range(0, 60).mapToObj(i -> "a" + i).toList();
        SCRIPTS.put("a52", BatchesTest::fail);
        outbox.inTransaction(() -> names.forEach(name -> placed.fire(new Placed("a", name))));
        nodes.start();

        UUID parked = quarantined();
        eventually().until(() -> Effects.strings("SELECT id FROM outbox_event").isEmpty());
        assertThat(Effects.all()).isEqualTo(names.subList(0, 52));
        assertThat(transactions())
                .anyMatch(each -> each.split(" ").length == 5)
                .noneMatch(each -> each.split(" ").length > 5);

        SCRIPTS.clear();
        outbox.operations().republish(parked, Intent.because("It is fixed."));
        eventually().untilAsserted(() -> assertThat(Effects.all()).isEqualTo(names));
    }

    @Test
    void aClaimWithoutBatchesParksTheSuccessorsOfAnEventThatItHasParked() {
        SCRIPTS.put("a2", BatchesTest::fail);
        outbox.inTransaction(() -> Stream.of("a1", "b1", "a2", "a3", "b2")
                .forEach(name -> booked.fire(new Booked(name.substring(0, 1), name))));
        nodes.start();
        quarantined();
        outbox.inTransaction(() -> booked.fire(new Booked("a", "a4")));

        eventually()
                .until(() -> Effects.strings("SELECT id FROM outbox_published WHERE channel = 'bookings'")
                                .size()
                        == 6);
        assertThat(Effects.all()).containsExactlyInAnyOrder("a1", "b1", "b2");
    }

    @Test
    void aRunningBatchMakesNoCallForAnEventThatWasErasedMeanwhile() {
        AtomicBoolean ended = new AtomicBoolean();
        SCRIPTS.put("a1", books -> {
            atCompletion(() -> {}, () -> ended.set(true));
            gate.acquire();
        });
        outbox.inTransaction(() -> Stream.of("a1", "a2", "a3").forEach(name -> placed.fire(new Placed("a", name))));
        nodes.start();
        eventually()
                .until(() -> CALLS.contains("a1")
                        && !Effects.strings("SELECT id FROM outbox_waiting").isEmpty());

        assertThat(outbox.operations()
                        .erase(new AggregateKey("orders", "order", "a"), true, Intent.because("On request."))
                        .done())
                .isTrue();
        gate.release();

        eventually().untilTrue(ended);
        assertThat(CALLS).containsExactly("a1");
    }

    private static void atCompletion(Runnable before, Runnable after) throws NamingException {
        Ledger.registry().registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                before.run();
            }

            @Override
            public void afterCompletion(int status) {
                after.run();
            }
        });
    }

    private static UUID quarantined() {
        return UUID.fromString(eventually()
                .until(() -> Effects.strings("SELECT id FROM outbox_quarantine"), ids -> ids.size() == 1)
                .get(0));
    }
}
