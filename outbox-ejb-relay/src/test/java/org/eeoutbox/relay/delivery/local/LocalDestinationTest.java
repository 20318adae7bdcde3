package org.eeoutbox.relay.delivery.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestCalls;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.rules.Rules;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.CallTerms;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the relay's engine sees of a local channel. */
class LocalDestinationTest {

    private final ConsumerSettings settings =
            TestSettings.of(OnFailure.RETRY, OptionalInt.empty(), Duration.ofHours(1), 0, Optional.empty());
    private final Scheduler scheduler = TestDeliveries.scheduler(settings, 2, Thread::new, System::nanoTime);
    private final AtomicBoolean unchanged = new AtomicBoolean();
    private final List<LocalRow> rows = new ArrayList<>();
    private final CompletableFuture<SendResult> result = new CompletableFuture<>();
    private final OutboxEvent event = event("orders");

    private static OutboxEvent event(String channel) {
        OutboxMessage message =
                OutboxMessage.about("order", "7").type("paid").channel(channel).build();
        return new OutboxEvent(UUID.randomUUID(), message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
    }

    private LocalDestination destination(Function<CallSupervision, CallVerdict> consumer) {
        Parking parking = (Parking) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Parking.class}, (proxy, method, all) -> unchanged.get());
        Function<LocalRow, Delivery> delivery = row -> {
            rows.add(row);
            return TestDeliveries.of(
                    TestDeliveries.twoAttempts(EventOrigin.LOCAL, OnFailure.RETRY, Duration.ofSeconds(1)), consumer);
        };
        return new LocalDestination(
                "orders",
                scheduler,
                new StoreGate(settings, System::nanoTime, tenant -> false),
                new LocalDestination.Consumers(
                        delivery,
                        each -> Optional.of("unknown"),
                        () -> false,
                        /* ofCopies= */ true,
                        (claimed, handle) -> false,
                        Optional::empty),
                new StoreHandle("default", () -> parking, () -> true, () -> true));
    }

    /** Claims and sends the event. */
    private Destination.Sends send(LocalDestination destination, int attempts) {
        Copy row = new Copy(event, attempts);
        Destination.Sends claim = destination.open(() -> List.of(List.of(row)));
        claim.send(row, result::complete);
        return claim;
    }

    private SendResult outcome(Function<CallSupervision, CallVerdict> consumer) {
        send(destination(consumer), 0);
        await().pollInterval(Duration.ofMillis(1)).until(result::isDone);
        return result.join();
    }

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    @Test
    void anAttemptThatWaitsIsRunAgainAndThenAcked() {
        scheduler.start();
        AtomicInteger runs = new AtomicInteger();

        assertThat(outcome(supervision ->
                        runs.incrementAndGet() == 1 ? CallVerdict.NotCalled.STORE_FOUND : CallVerdict.DONE))
                .isEqualTo(SendResult.ACKED);
        assertThat(runs).hasValue(2);
    }

    @Test
    void aNackNamesWhatHasFailedAndCarriesTheDecision() {
        scheduler.start();
        IOException cause = new IOException();

        Decided nack = (Decided) outcome(supervision -> TestDeliveries.failure(cause));

        assertThat(nack.receiver()).isEqualTo("shop.Billing.on");
        assertThat(nack.cause()).isSameAs(cause);
        assertThat(nack.kind()).isEqualTo(Decided.Kind.ATTEMPT);
        assertThat(nack.retryAfter().orElseThrow()).isBetween(Duration.ofMillis(500), Duration.ofSeconds(1));
    }

    private static NextAction action(NextAction.Type type, Kind kind, int seconds) {
        return new NextAction(
                type, Duration.ofSeconds(seconds), 0, Optional.of(new Failure(kind, kind.name(), new IOException())));
    }

    private static String nack(boolean inOwnStore, NextAction... actions) {
        Decided nack = (Decided)
                Rules.combine(EventOrigin.LOCAL, List.of(actions), inOwnStore).toResult();
        return nack.receiver() + " " + nack.kind() + " "
                + nack.retryAfter().map(Duration::toString).orElse("quarantined");
    }

    @Test
    void theConsumersOfOneRowShareItsCountAndItsDelay() {
        NextAction wait = action(NextAction.Type.WAIT, Kind.WAIT, 9);
        NextAction retry = action(NextAction.Type.RETRY, Kind.FAILED, 4);
        NextAction last = action(NextAction.Type.QUARANTINE, Kind.PERMANENT, 0);
        NextAction outage = action(NextAction.Type.WAIT_FOR_STORE, Kind.OUTAGE, 1);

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

        assertThat(outcome(supervision -> CallVerdict.ABANDONED)).isEqualTo(SendResult.ABORTED);
    }

    @Test
    void aRunningCallIsDescribedAndCanBeCancelled() {
        Call call = TestCalls.of("1");
        AtomicBoolean begun = new AtomicBoolean();
        CompletableFuture<Void> release = new CompletableFuture<>();
        LocalDestination destination = destination(supervision -> {
            supervision.begin(call, CallTerms.ORDINARY);
            begun.set(true);
            release.join();
            return CallVerdict.DONE;
        });
        try {
            send(destination, 0);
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
        LocalDestination destination = destination(supervision -> CallVerdict.DONE);
        AtomicInteger capacity = new AtomicInteger();
        destination.onCapacity(() -> capacity.set(destination.capacity()));

        scheduler.start();

        await().pollInterval(Duration.ofMillis(1)).until(() -> capacity.get() == 2);
    }

    @Test
    void anEventThatNoConsumerKnowsIsKept() {
        Destinations.Kept kept = destination(supervision -> CallVerdict.DONE)
                .whyKept(new Copy(event, 0))
                .orElseThrow();

        assertThat(kept.kind()).isEqualTo(Failed.UNKNOWN_TYPE);
        assertThat(kept.reason()).isEqualTo("unknown");
    }

    @Test
    void onceTheClaimHasEndedTheStoreIsAskedWhetherTheRowIsUnchanged() {
        Destination.Sends claim = send(destination(supervision -> CallVerdict.DONE), 0);
        LocalRow row = rows.get(0);
        assertThat(row.isUnchanged()).isTrue();

        claim.claimEnds();
        assertThat(row.isUnchanged()).isFalse();

        unchanged.set(true);
        assertThat(row.isUnchanged()).isTrue();
    }

    @Test
    void theClaimTellsWhetherARowIsUntried() {
        LocalDestination destination = destination(supervision -> CallVerdict.DONE);

        send(destination, 0);
        send(destination, 1);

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
        LocalDestination destination = destination(supervision -> CallVerdict.DONE);
        List<ShardId> woken = new ArrayList<>();
        destination.onStored(woken::add);

        destination.stored(new ShardId("orders@billing", 3));

        assertThat(woken).containsExactly(new ShardId("orders@billing", 3));
    }
}
