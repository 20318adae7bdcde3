package org.eeoutbox.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.relay.engine.AttributedFailure;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.broker.SendAbortedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the relay's engine sees of a local channel. */
class LocalDestinationTest {

    private final CallScheduler scheduler = new CallScheduler(
            new ConsumerSettings(
                    "orders",
                    UnknownTypes.AUTO,
                    OnFailure.RETRY,
                    OptionalInt.empty(),
                    Duration.ofHours(1),
                    0,
                    Optional.empty()),
            2,
            Thread::new,
            System::nanoTime);

    private final OutboxEvent event = event("orders");

    private static OutboxEvent event(String channel) {
        OutboxMessage message =
                OutboxMessage.about("order", "7").type("paid").channel(channel).build();
        return new OutboxEvent(UUID.randomUUID(), message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
    }

    private LocalDestination destination(Attempt attempt) {
        return new LocalDestination("orders", scheduler, () -> null, row -> attempt, each -> Optional.of("unknown"));
    }

    /** Null for an ack. */
    private Throwable outcome(Attempt attempt) {
        CompletableFuture<Void> sent = destination(attempt).send(event).toCompletableFuture();
        await().pollInterval(Duration.ofMillis(1)).until(sent::isDone);
        return sent.handle((acked, failure) -> failure == null ? null : failure.getCause())
                .join();
    }

    private static Attempt failing(Throwable cause) {
        return watch -> new Attempt.Failed(new Failure("shop.Billing.on", cause));
    }

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    @Test
    void anAttemptThatWaitsIsRunAgainAndThenAcked() {
        scheduler.start();
        AtomicInteger runs = new AtomicInteger();

        assertThat(outcome(watch -> runs.incrementAndGet() == 1 ? new Attempt.Waiting(1) : new Attempt.Done()))
                .isNull();
        assertThat(runs).hasValue(2);
    }

    @Test
    void aNackNamesWhatHasFailed() {
        scheduler.start();
        IOException cause = new IOException();
        IllegalArgumentException unreadable = new IllegalArgumentException();

        assertThat(outcome(failing(cause)))
                .isInstanceOf(AttributedFailure.class)
                .hasMessage("shop.Billing.on")
                .cause()
                .isSameAs(cause);
        assertThat(outcome(watch -> {
                    throw unreadable;
                }))
                .hasMessage("orders")
                .cause()
                .isSameAs(unreadable);
    }

    @Test
    void aConsumersExceptionCannotPassForOneOfTheEngine() {
        scheduler.start();
        for (Exception cause : List.of(new TimeoutException(), new SendAbortedException())) {
            assertThat(outcome(failing(cause)).getCause())
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isSameAs(cause);
        }
    }

    @Test
    void anAbandonedDeliveryCostsNoAttempt() {
        scheduler.start();

        assertThat(outcome(watch -> {
                    throw new Run.Abandoned();
                }))
                .isInstanceOf(SendAbortedException.class);
    }

    @Test
    void aRunningCallIsDescribedAndCanBeCancelled() {
        Call call = TestCalls.of("1");
        AtomicBoolean begun = new AtomicBoolean();
        CompletableFuture<Void> release = new CompletableFuture<>();
        LocalDestination destination = destination(watch -> {
            watch.started(call);
            begun.set(true);
            release.join();
            return new Attempt.Done();
        });
        try {
            destination.send(event);
            assertThat(destination.tracksSends()).isTrue();
            assertThat(destination.progress(event)).isEqualTo("Its consumers are being called.");

            scheduler.start();
            await().pollInterval(Duration.ofMillis(1)).untilTrue(begun);
            assertThat(destination.progress(event)).matches("shop.Billing.on has been running for \\d+ s.");

            destination.cancel(event);
            assertThat(call.outcome().failure().orElseThrow()).hasMessageContaining("discarded");
        } finally {
            release.complete(null);
        }
    }

    @Test
    void theEngineIsWokenWhenThereIsCapacity() {
        LocalDestination destination = destination(watch -> new Attempt.Done());
        AtomicInteger capacity = new AtomicInteger();
        destination.onCapacity(() -> capacity.set(destination.capacity()));

        scheduler.start();

        await().pollInterval(Duration.ofMillis(1)).until(() -> capacity.get() == 2);
    }

    @Test
    void onlyOtherChannelsGoToTheBrokers() {
        List<String> brokers = new ArrayList<>();
        CompletionStage<Void> ack = CompletableFuture.completedFuture(null);
        LocalDestination local = destination(watch -> new Attempt.Done());
        Publisher publisher = new LocalPublisher(
                new Publisher() {
                    @Override
                    public CompletionStage<Void> publish(OutboxEvent sent) {
                        brokers.add("publish " + sent.channel());
                        return ack;
                    }

                    @Override
                    public CompletionStage<Void> replay(OutboxEvent sent) {
                        brokers.add("replay " + sent.channel());
                        return ack;
                    }

                    @Override
                    public boolean pipelines(String channel) {
                        return !channel.equals("jms");
                    }

                    @Override
                    public List<CompletionStage<Void>> publishAll(List<OutboxEvent> events) {
                        return List.of(ack);
                    }

                    @Override
                    public void heartbeat() {
                        brokers.add("heartbeat");
                    }
                },
                Map.of("orders", local));

        assertThat(publisher.publish(event("orders"))).isNotNull().isNotSameAs(ack);
        assertThat(publisher.replay(event("orders"))).isNotNull().isNotSameAs(ack);
        assertThat(publisher.publish(event("kafka"))).isSameAs(ack);
        assertThat(publisher.replay(event("kafka"))).isSameAs(ack);
        assertThat(publisher.publishAll(List.of(event("kafka")))).containsExactly(ack);
        publisher.heartbeat();

        assertThat(brokers).containsExactly("publish kafka", "replay kafka", "heartbeat");
        assertThat(List.of("orders", "jms", "kafka"))
                .filteredOn(publisher::pipelines)
                .containsExactly("kafka");
        assertThat(publisher.destination("orders")).isSameAs(local);
        assertThat(publisher.destination("orders").whyUnknown(event)).contains("unknown");
        assertThat(publisher.destination("kafka")).isSameAs(Destination.BROKER);
    }

    @Test
    void onceTheClaimHasEndedEachCallNeedsAnUnchangedRow() {
        AtomicBoolean unchanged = new AtomicBoolean();
        Parking store = (Parking) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Parking.class}, (proxy, method, all) -> unchanged.get());
        List<CallObserver> guards = new ArrayList<>();
        LocalDestination destination = new LocalDestination(
                "orders",
                scheduler,
                () -> store,
                row -> {
                    guards.add(row.guard(CallObserver.NONE));
                    return watch -> new Attempt.Done();
                },
                each -> Optional.empty());
        destination.send(event);
        CallObserver guard = guards.get(0);
        assertThat(guard.started(TestCalls.of("1"))).isNotNull();

        destination.claimEnds(event);
        assertThatThrownBy(() -> guard.started(TestCalls.of("1"))).isInstanceOf(Run.Abandoned.class);

        unchanged.set(true);
        assertThat(guard.started(TestCalls.of("1"))).isNotNull();
    }

    @Test
    void theClaimTellsWhetherAParkedCopyIsUntried() {
        List<Boolean> untried = new ArrayList<>();
        LocalDestination destination = new LocalDestination(
                "orders@billing",
                scheduler,
                () -> null,
                row -> {
                    untried.add(row.isUntried());
                    return watch -> new Attempt.Done();
                },
                each -> Optional.empty());

        for (Claimed copy : List.of(new Copy(event, 0), new Copy(event, 1))) {
            destination.open(() -> List.of(List.of(copy))).orElseThrow().send(event);
        }

        assertThat(untried).containsExactly(true, false);
    }

    private record Copy(OutboxEvent event, int attempts) implements Claimed {
        @Override
        public Optional<RowFault> fault() {
            return Optional.empty();
        }
    }

    @Test
    void aParkedEventWakesTheRelay() {
        LocalDestination destination = destination(watch -> new Attempt.Done());
        List<ShardId> woken = new ArrayList<>();
        destination.onStored(woken::add);

        destination.stored(new ShardId("orders@billing", 3));

        assertThat(woken).containsExactly(new ShardId("orders@billing", 3));
    }
}
