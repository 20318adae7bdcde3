package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.PreparedCalls.CALLED;
import static org.eeoutbox.tests.delivery.PreparedCalls.DECODED;
import static org.eeoutbox.tests.delivery.PreparedCalls.OVERLAPS;
import static org.eeoutbox.tests.delivery.PreparedCalls.THREADS;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalPoolInterceptor;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.sql.DataSource;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** On the defaults, the next call is prepared while a method runs. The consumers' clock stands still, so all calls count as quick. */
@OutboxTest(
        beans = PreparedCalls.class,
        config = {
            "mp.messaging.incoming.payments.connector=outbox-kafka",
            "mp.messaging.incoming.shared.connector=outbox-kafka",
            "mp.messaging.incoming.retrying.connector=outbox-kafka",
            "mp.messaging.incoming.spareless.connector=outbox-kafka",
            "mp.messaging.incoming.transactional.connector=outbox-kafka",
            "mp.messaging.incoming.intercepted.connector=outbox-kafka",
            "mp.messaging.incoming.requests.connector=outbox-kafka",
            "outbox.messaging.derived-names=true",
            "outbox.consumer.retrying.on-failure=retry",
            "outbox.consumer.retrying.concurrency=1",
            "outbox.consumer.spareless.spare-threads=0",
            "outbox.consumer.timeout=1m"
        })
@Tag("smoke")
@Tag("guard")
class PreparedCallsTest {

    private static final int EVENTS = 200;

    /** Enough to begin preparing. */
    private static final int FEW = 30;

    private static final int STREAK = 16;

    @Inject
    @Any
    Instance<Object> beans;

    @Inject
    Event<Object> events;

    private final CompletableFuture<String> prepared = new CompletableFuture<>();
    private final AtomicInteger observed = new AtomicInteger();
    private Nodes nodes;
    private Nodes.Node node;

    @BeforeEach
    void start() {
        Stream.of(DECODED, CALLED).forEach(List::clear);
        OVERLAPS.set(0);
        SickConsumers.begin();
        Effects.update("INSERT INTO Takings (id, orders) VALUES ('today', 0)");
        nodes = new Nodes(beans);
        nodes.freezeConsumersClock();
        node = nodes.start();
        node.engine.observe(call -> failure -> observed.addAndGet(failure == null ? 1 : 1_000_000));
    }

    @AfterEach
    void stop() {
        nodes.close();
        SickConsumers.end();
        assertThat(OVERLAPS).hasValue(0);
    }

    @Test
    void localOrdersAddUp(TestOutbox outbox) {
        whileTheNextIsPrepared(next -> {});

        outbox.inTransaction(() -> names(EVENTS).forEach(name -> events.fire(new PreparedCalls.Fired(name, name))));

        awaitTakings(EVENTS);
        assertThat(prepared).isCompleted();
        assertThat(CALLED).hasSize(EVENTS).doesNotHaveDuplicates();
    }

    @Test
    void recordsWithoutAKeyKeepTheirOrder() {
        whileTheNextIsPrepared(next -> {});

        List<String> acked = node.receive("payments", keyless(EVENTS));

        eventually().until(() -> acked.size() == EVENTS);
        assertThat(prepared).isCompleted();
        assertThat(CALLED).isEqualTo(names(EVENTS));
        awaitTakings(EVENTS);
    }

    @Test
    void theNextEventIsPreparedOnlyBesideTheLastConsumer() {
        whileTheNextIsPrepared(next -> {});

        node.receive("shared", keyless(EVENTS));

        awaitTakings(2 * EVENTS);
        assertThat(prepared).isCompleted();
        assertThat(CALLED)
                .isEqualTo(names(EVENTS).stream()
                        .flatMap(name -> Stream.of(name, name))
                        .toList());
        assertThat(DECODED).isSorted();
    }

    @Test
    void aCallThatHasWaitedTooLongRollsBackAndKeepsItsPlaceWithoutAFailure() {
        whileTheNextIsPrepared(next -> {
            awaitRollback(next);
            assertThat(Effects.strings("SELECT id FROM outbox_waiting")).isEmpty();
        });

        node.receive("payments", records(EVENTS, i -> Records.foreign(name(i), name(i), name(i))));

        awaitTakings(EVENTS);
        assertThat(CALLED).isEqualTo(names(EVENTS));
        assertThat(DECODED).filteredOn(prepared.join()::equals).hasSizeGreaterThan(1);
        eventually().until(() -> observed.get() >= EVENTS);
        assertThat(observed).hasValue(EVENTS);
        InboxCounts counts = beans.select(InboxCounts.class).get();
        assertThat(Stream.of(InboxCounts.Kind.values()).filter(kind -> counts.count("till", kind) > 0))
                .containsExactly(InboxCounts.Kind.PROCESSED);
        assertThat(Effects.strings("SELECT id FROM outbox_published")).isEmpty();
    }

    @Test
    void aLocalEventThatHasWaitedTooLongIsDeliveredLater(TestOutbox outbox) {
        whileTheNextIsPrepared(PreparedCallsTest::awaitRollback);

        outbox.inTransaction(() -> names(EVENTS).forEach(name -> events.fire(new PreparedCalls.Fired(name, name))));

        awaitTakings(EVENTS);
        assertThat(prepared).isCompleted();
        assertThat(CALLED).hasSize(EVENTS).doesNotHaveDuplicates();
    }

    @Test
    void anEventThatIsWithdrawnAfterItsClaimHasEndedLosesItsReservation(TestOutbox outbox) {
        String reserved = "SELECT CAST(available_at AS VARCHAR) FROM outbox_waiting WHERE error_kind = 'running'";
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        whileTheNextIsPrepared(next -> {
            eventually().until(() -> Effects.strings(reserved).size() > 1);
            String earliest =
                    Effects.strings(reserved + " ORDER BY available_at").getFirst();
            nodes.advance(Duration.ofMillis(200));
            eventually()
                    .until(() -> !Effects.strings(reserved + " AND available_at < '" + earliest + "'")
                            .isEmpty());
            released.complete(true);
        });

        outbox.inTransaction(() -> names(EVENTS).forEach(name -> events.fire(new PreparedCalls.Fired(name, name))));

        awaitTakings(EVENTS);
        eventually()
                .until(() -> Effects.strings("SELECT id FROM outbox_waiting").isEmpty());
        assertThat(SickConsumers.log("OUTBOX-362")).as("recoveries").isEmpty();
        assertThat(released).isCompleted();
        assertThat(CALLED).hasSize(EVENTS).doesNotHaveDuplicates();
    }

    @Test
    void aPauseDuringTheWaitParksThePreparedEvent() throws Exception {
        Recipient till = (Recipient) ReflectionSupport.invokeMethod(
                DeliveryEngine.class.getDeclaredMethod("recipient", String.class, String.class),
                node.engine,
                "payments",
                "till");
        whileTheNextIsPrepared(next -> till.setPaused(true));

        List<String> acked = node.receive("payments", keyless(EVENTS));

        eventually().until(() -> acked.size() == EVENTS);
        assertThat(CALLED).doesNotContain(prepared.getNow(name(0)));
    }

    @Test
    void aPartitionThatIsLostDuringTheWaitGetsNoFurtherCall() {
        Assignment partition = new Assignment();
        whileTheNextIsPrepared(next -> partition.revoke());

        List<String> acked = node.receive("payments", keyless(EVENTS), partition);

        eventually().until(prepared::isDone);
        awaitRollback(prepared.join());
        assertThat(CALLED).doesNotContain(prepared.join());
        assertThat(acked).doesNotContain(prepared.join());
    }

    @Test
    void aFailureOfTheRunningCallDoesNotConcernThePreparedOne() {
        whileTheNextIsPrepared(next -> {
            throw new IllegalStateException("Down");
        });

        node.receive("payments", keyless(EVENTS));

        eventually().until(() -> CALLED.containsAll(names(EVENTS)));
        assertThat(CALLED.stream().distinct()).containsExactlyElementsOf(names(EVENTS));
        assertThat(CALLED).containsOnlyOnce(prepared.getNow("none"));
    }

    @Test
    void anAggregatesNextEventIsNotPrepared() {
        assertNothingIsPrepared(() -> node.receive("payments", records(FEW, i -> Records.paid("a", i + 1))));
    }

    @Test
    void neitherIsItsNextUnorderedEvent(TestOutbox outbox) {
        assertNothingIsPrepared(() -> outbox.inTransaction(
                () -> names(FEW).forEach(name -> events.fire(new PreparedCalls.Unordered("a", name)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retrying", "spareless", "transactional", "intercepted", "requests"})
    void theseChannelsPrepareNothing(String channel) {
        assertNothingIsPrepared(() -> node.receive(channel, keyless(FEW)));
    }

    @Test
    void norDoesAnotherIsolationLevel() throws Exception {
        pool().setPoolInterceptors(List.of(new AgroalPoolInterceptor() {
            @Override
            public void onConnectionAcquire(Connection connection) {
                try {
                    connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            }
        }));

        assertNothingIsPrepared(() -> node.receive("payments", keyless(FEW)));
    }

    @Test
    void aPoolOfTwoIsLeftToRequiresNew() throws Exception {
        pool().getConfiguration().connectionPoolConfiguration().setMaxSize(2);
        pool().flush(AgroalDataSource.FlushMode.GRACEFUL);
        eventually().until(() -> pool().getMetrics().activeCount() <= 2);
        PreparedCalls.Till till = beans.select(PreparedCalls.Till.class).get();

        assertNothingIsPrepared(() -> node.receive("payments", keyless(FEW)), till::audit);

        assertThat(Effects.all()).isEqualTo(names(FEW));
    }

    /** Runs an action once, within a method beside which the next event has been decoded. */
    private void whileTheNextIsPrepared(ThrowingConsumer<String> action) {
        PreparedCalls.during = name -> {
            if (prepared.isDone() || CALLED.size() <= 2 * STREAK + 2) {
                return;
            }
            if (isAnotherDecodedWithin(name, Duration.ofMillis(200))) {
                prepared.complete(DECODED.getLast());
                action.accept(DECODED.getLast());
            } else if (CALLED.size() % (3 * STREAK) == 0) {
                // A busy machine can cut a count of the pool short, which pauses the preparing.
                nodes.advance(Duration.ofMillis(4_900));
            }
        };
    }

    private void assertNothingIsPrepared(Runnable feed) {
        assertNothingIsPrepared(feed, name -> {});
    }

    private void assertNothingIsPrepared(Runnable feed, ThrowingConsumer<String> work) {
        PreparedCalls.during = name -> {
            if (CALLED.size() > STREAK && isAnotherDecodedWithin(name, Duration.ofMillis(30))) {
                prepared.complete(DECODED.getLast());
            }
            work.accept(name);
        };
        feed.run();
        awaitTakings(FEW);
        assertThat(prepared).isNotDone();
    }

    private static boolean isAnotherDecodedWithin(String name, Duration time) throws InterruptedException {
        long deadline = System.nanoTime() + time.toNanos();
        while (DECODED.getLast().equals(name) && deadline - System.nanoTime() > 0) {
            Thread.sleep(1);
        }
        return !DECODED.getLast().equals(name);
    }

    private static void awaitRollback(String name) {
        Thread thread = THREADS.get(name);
        eventually()
                .until(() -> Stream.of(thread.getStackTrace())
                        .noneMatch(frame -> frame.getClassName().equals(Recipient.class.getName())));
    }

    private static void awaitTakings(int orders) {
        eventually()
                .untilAsserted(() -> assertThat(Effects.strings("SELECT orders FROM Takings"))
                        .containsExactly(Integer.toString(orders)));
    }

    private static AgroalDataSource pool() throws Exception {
        return (AgroalDataSource) InitialContext.<DataSource>doLookup("java:app/jdbc/shop");
    }

    private static List<Envelope> keyless(int count) {
        return records(
                count,
                i -> new Envelope(
                        EventMetadata.of(Map.of("id", name(i), "source", "/other", "type", "paid"), Map.of()),
                        ("{\"name\":\"" + name(i) + "\"}").getBytes(UTF_8)));
    }

    private static List<Envelope> records(int count, IntFunction<Envelope> record) {
        return IntStream.range(0, count).mapToObj(record).toList();
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(PreparedCallsTest::name).toList();
    }

    private static String name(int number) {
        return "e%03d".formatted(number);
    }
}
