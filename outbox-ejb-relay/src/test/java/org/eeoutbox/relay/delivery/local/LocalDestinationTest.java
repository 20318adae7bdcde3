package org.eeoutbox.relay.delivery.local;

import static org.assertj.core.api.Assertions.assertThat;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.eeoutbox.relay.delivery.TestCalls;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.route.Tables;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.rules.Source;
import org.eeoutbox.relay.delivery.rules.Verdict;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.eeoutbox.relay.delivery.rules.Verdict.Kind;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.eeoutbox.relay.engine.ConsumerNack;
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

    private final ConsumerSettings settings = new ConsumerSettings(
            "orders",
            UnknownTypes.AUTO,
            OnFailure.RETRY,
            OptionalInt.empty(),
            Duration.ofHours(1),
            0,
            Optional.empty());
    private final Scheduler scheduler = TestDeliveries.scheduler(settings, 2, Thread::new, System::nanoTime);
    private final AtomicBoolean unchanged = new AtomicBoolean();
    private final List<LocalRow> rows = new ArrayList<>();
    private final OutboxEvent event = event("orders");

    private static OutboxEvent event(String channel) {
        OutboxMessage message =
                OutboxMessage.about("order", "7").type("paid").channel(channel).build();
        return new OutboxEvent(UUID.randomUUID(), message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
    }

    private LocalDestination destination(Function<Watch, Verdict> consumer) {
        Parking parking = (Parking) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Parking.class}, (proxy, method, all) -> unchanged.get());
        Function<LocalRow, Delivery> delivery = row -> {
            rows.add(row);
            return TestDeliveries.of(
                    TestDeliveries.twoAttempts(Source.LOCAL, OnFailure.RETRY, Duration.ofSeconds(1)), consumer);
        };
        return new LocalDestination(
                "orders",
                scheduler,
                new StoreGate(settings, System::nanoTime, tenant -> false),
                new LocalDestination.Consumers(delivery, each -> Optional.of("unknown"), false),
                new Tables("default", () -> parking, () -> true, () -> true));
    }

    private Destination.Sends claim(LocalDestination destination, int attempts) {
        return destination
                .open(() -> List.of(List.of(new Copy(event, attempts))))
                .orElseThrow();
    }

    /** Null for an ack. */
    private Throwable outcome(Function<Watch, Verdict> consumer) {
        CompletableFuture<Void> sent =
                claim(destination(consumer), 0).send(event).toCompletableFuture();
        await().pollInterval(Duration.ofMillis(1)).until(sent::isDone);
        return sent.handle((acked, failure) -> failure == null ? null : failure.getCause())
                .join();
    }

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    @Test
    void anAttemptThatWaitsIsRunAgainAndThenAcked() {
        scheduler.start();
        AtomicInteger runs = new AtomicInteger();

        assertThat(outcome(watch -> runs.incrementAndGet() == 1 ? Verdict.NotCalled.STORE_FOUND : Verdict.DONE))
                .isNull();
        assertThat(runs).hasValue(2);
    }

    @Test
    void aNackNamesWhatHasFailedAndCarriesTheDecision() {
        scheduler.start();
        IOException cause = new IOException();

        ConsumerNack nack = (ConsumerNack) outcome(watch -> TestDeliveries.failure(cause));

        assertThat(nack).hasMessage("shop.Billing.on").cause().isSameAs(cause);
        assertThat(nack.kind()).isEqualTo(ConsumerNack.Kind.ATTEMPT);
        assertThat(nack.retryAfter().orElseThrow()).isBetween(Duration.ofMillis(500), Duration.ofSeconds(1));
    }

    private static Action action(Action.Type type, Kind kind, int seconds) {
        return new Action(
                type, Duration.ofSeconds(seconds), 0, Optional.of(new Failure(kind, kind.name(), new IOException())));
    }

    private static String nack(boolean inOwnStore, Action... actions) {
        ConsumerNack nack = LocalNacks.of(List.of(actions), inOwnStore).orElseThrow();
        return nack.getMessage() + " " + nack.kind() + " "
                + nack.retryAfter().map(Duration::toString).orElse("quarantined");
    }

    @Test
    void theConsumersOfOneRowShareItsCountAndItsDelay() {
        Action wait = action(Action.Type.WAIT, Kind.WAIT, 9);
        Action retry = action(Action.Type.RETRY, Kind.FAILED, 4);
        Action last = action(Action.Type.QUARANTINE, Kind.PERMANENT, 0);
        Action outage = action(Action.Type.SUSPEND, Kind.OUTAGE, 1);

        assertThat(nack(true, wait)).isEqualTo("WAIT WAIT PT9S");
        assertThat(nack(true, wait, retry)).isEqualTo("FAILED ATTEMPT PT9S");
        assertThat(nack(true, wait, retry, last)).isEqualTo("PERMANENT ATTEMPT quarantined");
        assertThat(nack(true, last, outage)).startsWith("OUTAGE OUTAGE");
        assertThat(nack(false, outage)).isEqualTo("OUTAGE WAIT PT2S");
        assertThat(nack(false, outage, retry)).isEqualTo("FAILED ATTEMPT PT4S");
    }

    @Test
    void anAbandonedDeliveryCostsNoAttempt() {
        scheduler.start();

        assertThat(outcome(watch -> Verdict.ABANDONED)).isInstanceOf(SendAbortedException.class);
    }

    @Test
    void aRunningCallIsDescribedAndCanBeCancelled() {
        Call call = TestCalls.of("1");
        AtomicBoolean begun = new AtomicBoolean();
        CompletableFuture<Void> release = new CompletableFuture<>();
        LocalDestination destination = destination(watch -> {
            watch.begin(call);
            begun.set(true);
            release.join();
            return Verdict.DONE;
        });
        try {
            claim(destination, 0).send(event);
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
        LocalDestination destination = destination(watch -> Verdict.DONE);
        AtomicInteger capacity = new AtomicInteger();
        destination.onCapacity(() -> capacity.set(destination.capacity()));

        scheduler.start();

        await().pollInterval(Duration.ofMillis(1)).until(() -> capacity.get() == 2);
    }

    @Test
    void onlyOtherChannelsGoToTheBrokers() {
        List<String> brokers = new ArrayList<>();
        CompletionStage<Void> ack = CompletableFuture.completedFuture(null);
        LocalDestination local = destination(watch -> Verdict.DONE);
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
                Map.of("orders", local),
                List.of());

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
    void onceTheClaimHasEndedTheStoreIsAskedWhetherTheRowIsUnchanged() {
        Destination.Sends claim = claim(destination(watch -> Verdict.DONE), 0);
        claim.send(event);
        LocalRow row = rows.get(0);
        assertThat(row.isUnchanged()).isTrue();

        claim.claimEnds();
        assertThat(row.isUnchanged()).isFalse();

        unchanged.set(true);
        assertThat(row.isUnchanged()).isTrue();
    }

    @Test
    void theClaimTellsWhetherARowIsUntried() {
        LocalDestination destination = destination(watch -> Verdict.DONE);

        claim(destination, 0).send(event);
        claim(destination, 1).send(event);

        assertThat(rows).map(LocalRow::isUntried).containsExactly(true, false);
    }

    private record Copy(OutboxEvent event, int attempts) implements Claimed {
        @Override
        public Optional<RowFault> fault() {
            return Optional.empty();
        }
    }

    @Test
    void aParkedEventWakesTheRelay() {
        LocalDestination destination = destination(watch -> Verdict.DONE);
        List<ShardId> woken = new ArrayList<>();
        destination.onStored(woken::add);

        destination.stored(new ShardId("orders@billing", 3));

        assertThat(woken).containsExactly(new ShardId("orders@billing", 3));
    }
}
