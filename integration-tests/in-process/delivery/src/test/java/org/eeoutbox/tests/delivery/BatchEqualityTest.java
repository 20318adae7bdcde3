package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Ledger.CALLS;
import static org.eeoutbox.tests.delivery.Ledger.SCRIPTS;
import static org.eeoutbox.tests.delivery.Ledger.transactions;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import jakarta.transaction.Synchronization;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Purchases.GiftWallet;
import org.eeoutbox.tests.delivery.Purchases.Lamp;
import org.eeoutbox.tests.delivery.Purchases.Purchase;
import org.eeoutbox.tests.delivery.Purchases.Wallet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch leaves what single delivery leaves, with the provider's default cache. A counted attempt drops an event. */
@OutboxTest(
        beans = {Ledger.Books.class, Ledger.Request.class, Purchases.class},
        config = {
            "outbox.attempts.max=1",
            "mp.messaging.outgoing.bookings.connector=smallrye-kafka",
            "mp.messaging.incoming.single.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "mp.messaging.incoming.crowded.connector=smallrye-kafka",
            "mp.messaging.incoming.plain.connector=smallrye-kafka",
            "mp.messaging.incoming.singleton.connector=smallrye-kafka",
            "outbox.consumer.single.on-failure=skip",
            "outbox.consumer.plain.on-failure=skip",
            "outbox.consumer.batched.batch-size=50",
            "outbox.consumer.batched.on-failure=skip",
            "outbox.consumer.batched.slow-after=1h",
            "outbox.consumer.singleton.batch-size=50",
            "outbox.consumer.singleton.slow-after=1h",
            "outbox.consumer.crowded.batch-size=50",
            "outbox.consumer.crowded.slow-after=1h",
            "outbox.consumer.crowded.timeout=1d",
            "outbox.consumer.crowded.spare-threads=0"
        })
@Tag("smoke")
@Tag("guard")
class BatchEqualityTest {

    private static final List<String> FOUR = List.of("a1", "b1", "c1", "d1");

    @Inject
    TestOutbox outbox;

    @Inject
    Ledger.Books books;

    @Inject
    Purchases.Observers observers;

    @Inject
    @Any
    Instance<Object> beans;

    private final Semaphore gate = new Semaphore(0);
    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Ledger.reset();
        Purchases.FAILURES.clear();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        gate.release(1000);
        nodes.close();
    }

    private static List<Envelope> events(List<String> names) {
        return names.stream().map(name -> Records.paid(name.substring(0, 1), 1)).toList();
    }

    private void deliver(String channel, List<String> names) {
        Nodes.Node node = nodes.start();
        List<String> acked = node.receive(channel, events(names));
        eventually().until(() -> acked.size() == names.size());
        node.stop();
    }

    /** Through JPA, so that the shared cache has them. */
    private void store(Wallet wallet) {
        wallet.id = "w";
        outbox.inTransaction(() -> {
            books.em().persist(wallet);
            for (String name : FOUR) {
                Purchase purchase = new Purchase();
                purchase.id = name;
                purchase.wallet = wallet;
                books.em().persist(purchase);
            }
        });
    }

    private static void assertOneBatchIf(String channel) {
        assertThat(transactions()).hasSize(channel.equals("batched") ? 1 : FOUR.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void aRelatedEntityHasTheChangesOfEarlierCalls(String channel) {
        store(new Wallet());
        FOUR.forEach(name -> SCRIPTS.put(name, books -> books.em().find(Purchase.class, name).wallet.total++));

        deliver(channel, FOUR);

        assertThat(Effects.strings("SELECT total FROM Wallet")).containsExactly("4");
        assertOneBatchIf(channel);
        outbox.inTransaction(() -> assertThat(books.em().find(Purchase.class, "a1").wallet.total)
                .as("as the application reads it afterwards")
                .isEqualTo(4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void soHasAnEntityThatIsFoundByItsSuperclass(String channel) {
        store(new GiftWallet());
        FOUR.forEach(name -> SCRIPTS.put(name, books -> books.em().find(Wallet.class, "w").total++));

        deliver(channel, FOUR);

        assertThat(Effects.strings("SELECT total FROM Wallet")).containsExactly("4");
        assertOneBatchIf(channel);
    }

    private static Lamp lamp(String id, boolean lit) {
        Lamp lamp = new Lamp();
        lamp.id = id;
        lamp.lit = lit;
        return lamp;
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void aMergeThatRestoresTheCachedStateIsWritten(String channel) {
        outbox.inTransaction(() -> books.em().persist(lamp("x", false)));
        SCRIPTS.put("a1", books -> books.em().merge(lamp("x", true)));
        SCRIPTS.put("b1", books -> books.em().merge(lamp("x", false)));

        deliver(channel, FOUR);

        assertThat(Effects.strings("SELECT id FROM Lamp WHERE NOT lit")).containsExactly("x");
        assertThat(Effects.all()).isEqualTo(FOUR);
    }

    @Test
    void mergingNewEntitiesKeepsTheBatch() {
        FOUR.forEach(name -> SCRIPTS.put(name, books -> books.em().merge(lamp(name, true))));

        deliver("batched", FOUR);

        assertThat(Effects.strings("SELECT id FROM Lamp ORDER BY id")).isEqualTo(FOUR);
        assertOneBatchIf("batched");
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void eachCallForcesItsOwnIncrement(String channel) {
        store(new Wallet());
        int before =
                Integer.parseInt(Effects.strings("SELECT version FROM Wallet").get(0));
        FOUR.forEach(name -> SCRIPTS.put(
                name,
                books -> books.em().lock(books.em().find(Wallet.class, "w"), LockModeType.OPTIMISTIC_FORCE_INCREMENT)));

        deliver(channel, FOUR);

        assertThat(Effects.strings("SELECT version FROM Wallet")).containsExactly(String.valueOf(before + 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void aLockedEntitysListenerRunsOnceForEachCall(String channel) {
        store(new Wallet());
        FOUR.forEach(name -> SCRIPTS.put(name, books -> {
            Wallet wallet = books.em().find(Wallet.class, "w", LockModeType.OPTIMISTIC_FORCE_INCREMENT);
            wallet.total++;
        }));

        deliver(channel, FOUR);

        assertThat(Effects.strings("SELECT total || ' ' || updates FROM Wallet"))
                .containsExactly("4 4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void whatAnObserverChangesBeforeCompletionIsStored(String channel) {
        store(new Wallet());
        FOUR.forEach(name -> SCRIPTS.put(
                name, books -> observers.fire(new Purchases.Rounded(books.em().find(Wallet.class, "w")))));

        deliver(channel, FOUR);

        assertThat(Effects.strings("SELECT total FROM Wallet")).containsExactly("4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void anObserverHearsOnlyOfItsOwnCallsFailure(String channel) {
        SCRIPTS.put("a1", books -> observers.fire(new Purchases.Noted("a1")));
        SCRIPTS.put("b1", books -> {
            observers.fire(new Purchases.Noted("b1"));
            throw new IllegalStateException("It fails.");
        });

        deliver(channel, FOUR);

        assertThat(Purchases.FAILURES).containsExactly("b1");
        assertThat(Effects.all()).containsExactly("a1", "c1", "d1");
    }

    @Test
    void aSingletonGetsBatchesOnlyUnderItsReadLock() {
        deliver("singleton", List.of("a1", "b1"));

        assertThat(transactions()).containsExactlyInAnyOrder("read-a1 read-b1", "write-a1", "write-b1");
    }

    @Test
    void aDeadlockWithoutTheInboxIsNotRepeatedBecauseAnotherChannelHasBatches() {
        SCRIPTS.put("a1", books -> {
            throw new SQLException("could not serialize access", "40001");
        });

        deliver("plain", List.of("a1"));

        assertThat(CALLS).containsExactly("a1");
    }

    @Test
    void callbacksAfterTheCommitAreNotInterrupted() {
        deliver("batched", List.of("w1", "x1"));
        List<String> mails = new CopyOnWriteArrayList<>();
        FOUR.forEach(name -> SCRIPTS.put(
                name,
                books -> Ledger.registry().registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {}

                    @Override
                    public void afterCompletion(int status) {
                        try {
                            gate.acquire();
                            mails.add(name);
                        } catch (InterruptedException e) {
                            mails.add("interrupted");
                        }
                    }
                })));
        Nodes.Node node = nodes.start();
        List<String> acked = node.receive("crowded", events(FOUR));
        eventually().until(gate::hasQueuedThreads);
        nodes.advance(Duration.ofHours(1));
        node.awaitWatchdog();

        gate.release(1000);

        eventually().until(() -> acked.size() == FOUR.size());
        assertThat(mails).hasSameElementsAs(FOUR);
    }

    @Test
    void aStuckBatchReleasesItsLocksAlthoughNoThreadIsFree() {
        deliver("batched", List.of("w1", "x1"));
        Effects.update("INSERT INTO Lamp (id, lit) VALUES ('x', false)");
        SCRIPTS.put("a1", books -> Effects.update("UPDATE Lamp SET lit = true"));
        AtomicBoolean stuck = new AtomicBoolean();
        SCRIPTS.put("b1", books -> {
            stuck.set(true);
            nodes.hangDespiteInterrupt(gate, Duration.ofHours(1));
            Thread.interrupted();
        });
        List<String> acked = nodes.start().receive("crowded", events(FOUR));
        eventually().untilTrue(stuck);

        eventually()
                .until(() -> !Effects.strings("SELECT id FROM Lamp FOR UPDATE SKIP LOCKED")
                        .isEmpty());

        gate.release(1000);
        eventually().until(() -> acked.size() == FOUR.size());
        assertThat(Effects.all())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(FOUR.stream(), Stream.of("w1", "x1")).toList());
    }
}
