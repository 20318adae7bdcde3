package org.eeoutbox.relay.delivery.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestCalls;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.eeoutbox.relay.delivery.TestLog;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.CallTerms;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Subscription;

/** What a broker's channel does and reports when its connector, its reader or a consumer fails. */
class SubscriberFailuresTest {

    private static final Envelope EVENT = new Envelope(EventMetadata.of(Map.of("id", "7"), Map.of()), null);

    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final TestLog log = new TestLog();
    private final Scheduler scheduler =
            TestDeliveries.scheduler(settings(OnFailure.RETRY, Duration.ofHours(1)), 1, Thread::new, System::nanoTime);
    private final Assignment partition = new Assignment();
    private Function<Object, Envelope> reader = message -> EVENT;
    private CompletionStage<Void> response = CompletableFuture.completedStage(null);

    private static ConsumerSettings settings(OnFailure action, Duration slowAfter) {
        return TestSettings.of(action, OptionalInt.empty(), slowAfter, 0, Optional.empty());
    }

    /** Allows two attempts, and counts each retry as a stall. */
    private ChannelSubscriber subscriber(OnFailure action, Function<CallSupervision, CallVerdict> consumer) {
        scheduler.start();
        Delivery delivery = TestDeliveries.of(
                TestDeliveries.twoAttempts(EventOrigin.BROKER, action, Duration.ofMillis(1)),
                consumer,
                () -> steps.add("skip after " + calls));
        return new ChannelSubscriber(
                settings(action, Duration.ZERO),
                scheduler,
                new ChannelSubscriber.Consumers(reader, event -> delivery, () -> steps.add("failing"), Set::of),
                message -> partition);
    }

    private ChannelSubscriber deliver(OnFailure action, Function<CallSupervision, CallVerdict> consumer) {
        ChannelSubscriber subscriber = subscriber(action, consumer);
        subscriber.onNext(Message.of("payload", () -> respond("ack"), cause -> respond("nack")));
        return subscriber;
    }

    private CompletionStage<Void> respond(String step) {
        steps.add(step);
        return response;
    }

    /** Fails so many times, and then succeeds. */
    private Function<CallSupervision, CallVerdict> failing(int times, Throwable cause) {
        return supervision -> calls.incrementAndGet() > times ? CallVerdict.DONE : TestDeliveries.failure(cause);
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(1)).until(condition);
    }

    private String awaitLog(String id) {
        until(() -> !log.lines(id).isEmpty());
        return log.lines(id).get(0);
    }

    private void assertHasEnded(ChannelSubscriber subscriber) {
        assertThat(awaitLog("OUTBOX-325")).contains("has stopped delivering");
        assertThat(steps).contains("failing");
        assertThat(subscriber.stalls().find(List.of()).orElseThrow().reason()).contains("has stopped");
    }

    @AfterEach
    void stop() {
        scheduler.stop();
        scheduler.join(System.nanoTime() + Duration.ofMinutes(1).toNanos());
        log.close();
    }

    @Test
    void anErrorInADeliveryIsAStallUntilItsRetrySucceeds() {
        AtomicBoolean broken = new AtomicBoolean(true);
        ChannelSubscriber subscriber = deliver(OnFailure.SKIP, supervision -> {
            if (broken.get()) {
                throw new StackOverflowError();
            }
            return CallVerdict.DONE;
        });

        until(() -> subscriber.stalls().find(List.of()).isPresent());
        assertThat(subscriber.stalls().find(List.of()).orElseThrow().reason()).contains("StackOverflowError");
        assertThat(steps).isEmpty();

        broken.set(false);
        until(() -> steps.contains("ack"));
        assertThat(subscriber.stalls().find(List.of())).isEmpty();
    }

    @Test
    void anErrorWhileAMessageIsReadIsLeftToItsDelivery() {
        reader = message -> {
            throw new StackOverflowError();
        };

        deliver(OnFailure.RETRY, supervision -> CallVerdict.DONE);

        until(() -> steps.contains("ack"));
    }

    @Test
    void anErrorThatDropsAMessageEndsTheChannel() {
        reader = message -> {
            throw new AssertionError();
        };
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, supervision -> CallVerdict.DONE);

        assertThatThrownBy(() -> subscriber.onNext(Message.of("payload"))).isInstanceOf(AssertionError.class);

        assertHasEnded(subscriber);
    }

    @Test
    void aStreamThatRefusesTheSubscriptionIsReported() {
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, failing(0, new IOException()));

        subscriber.subscribeTo(each -> {
            throw new IllegalStateException();
        });

        assertHasEnded(subscriber);
    }

    @Test
    void aStreamThatCompletesIsReported() {
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, failing(0, new IOException()));

        subscriber.subscribeTo(each -> each.onComplete());

        assertHasEnded(subscriber);
    }

    @Test
    void aRequestThatThrowsIsReported() {
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, failing(0, new IOException()));

        subscriber.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {
                throw new IllegalStateException();
            }

            @Override
            public void cancel() {}
        });

        assertHasEnded(subscriber);
    }

    @Test
    void anAckThatFailsIsLogged() {
        response = CompletableFuture.failedStage(new IOException());

        deliver(OnFailure.RETRY, failing(0, new IOException()));

        assertThat(awaitLog("OUTBOX-325")).contains("failed to ack or nack");
    }

    @Test
    void aMessageThatCannotBeReadIsLoggedWithoutAnId() {
        reader = message -> {
            throw new IllegalArgumentException();
        };

        deliver(OnFailure.SKIP, failing(Integer.MAX_VALUE, new IllegalArgumentException()));

        until(() -> steps.contains("ack"));
        assertThat(awaitLog("OUTBOX-324")).contains("Event without id");
    }

    @Test
    void waitingCostsNoAttempt() {
        AtomicInteger runs = new AtomicInteger();

        deliver(
                OnFailure.NACK,
                supervision -> runs.incrementAndGet() < 4 ? CallVerdict.NotCalled.STORE_FOUND : CallVerdict.DONE);

        until(() -> !steps.isEmpty());
        assertThat(steps).containsExactly("ack");
        assertThat(runs).hasValue(4);
    }

    @Test
    void anOutageCostsNoAttempt() {
        ChannelSubscriber subscriber = deliver(OnFailure.NACK, failing(3, new OutboxStoreException("down")));

        until(() -> !steps.isEmpty());
        assertThat(steps).containsExactly("ack");
        assertThat(awaitLog("OUTBOX-328")).contains("Retrying event 7 on channel 'orders' for the consumer 'billing'");
        assertThat(subscriber.stalls().find(List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SKIP, is skipped, skip after 2;ack", "NACK, is nacked, nack"})
    void anEventThatIsGivenUpIsLoggedAndStallsNothing(OnFailure action, String text, String expected) {
        ChannelSubscriber subscriber = deliver(action, failing(Integer.MAX_VALUE, new IOException()));

        until(() -> steps.contains("ack") || steps.contains("nack"));
        assertThat(String.join(";", steps)).isEqualTo(expected);
        assertThat(awaitLog("OUTBOX-324"))
                .contains("Event 7 on channel 'orders' has failed 2 times in the consumer 'billing' and " + text);
        assertThat(subscriber.stalls().find(List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"RETRY, set 'outbox.consumer.orders.on-failure'", "PARK, cannot be parked"})
    void anEventThatIsRetriedForEverIsLoggedAsAStall(OnFailure action, String text) {
        ChannelSubscriber subscriber = deliver(action, failing(Integer.MAX_VALUE, new IOException()));

        assertThat(awaitLog("OUTBOX-324")).contains(text);
        assertThat(subscriber.stalls().find(List.of()).orElseThrow().eventId()).contains("7");
        assertThat(steps).isEmpty();
    }

    @Test
    void aNackThatFailsIsLogged() {
        response = CompletableFuture.failedStage(new IllegalStateException());

        deliver(OnFailure.NACK, failing(Integer.MAX_VALUE, new IOException()));

        assertThat(awaitLog("OUTBOX-325")).contains("failed to ack or nack");
    }

    @Test
    void aRevocationBetweenTwoConsumersCallsDropsTheMessage() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        ChannelSubscriber subscriber = deliver(OnFailure.RETRY, supervision -> {
            if (runs.incrementAndGet() == 1) {
                return TestDeliveries.failure(new IOException());
            }
            supervision.begin(TestCalls.of("7"), CallTerms.ORDINARY);
            supervision.end();
            partition.revoke();
            steps.add("revoked");
            if (supervision.begin(TestCalls.of("7"), CallTerms.ORDINARY) == CallSupervision.Admission.CANCELLED) {
                return CallVerdict.ABANDONED;
            }
            steps.add("second call");
            return CallVerdict.DONE;
        });

        until(() ->
                steps.contains("revoked") && subscriber.stalls().find(List.of()).isEmpty());
        partition.awaitCalls(System.nanoTime() + Duration.ofHours(1).toNanos());

        assertThat(steps).containsExactly("revoked");
    }

    @Test
    void anotherChannelsHangingCallIsNoStall() {
        SlowCall call = new SlowCall("mail", "billing", "shop.Billing.on", "7", Duration.ofHours(1));

        assertThat(subscriber(OnFailure.RETRY, failing(0, new IOException()))
                        .stalls()
                        .find(List.of(call)))
                .isEmpty();
    }
}
