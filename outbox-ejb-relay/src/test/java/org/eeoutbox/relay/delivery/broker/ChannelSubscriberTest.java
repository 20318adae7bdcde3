package org.eeoutbox.relay.delivery.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Subscription;

@Tag("guard")
class ChannelSubscriberTest {

    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final Semaphore demand = new Semaphore(0);
    private final Map<Message<?>, Assignment> assignments = new ConcurrentHashMap<>();
    private Duration retryDelay = Duration.ofMillis(1);
    private Scheduler scheduler;
    private Function<Throwable, CompletionStage<Void>> nackResult = cause -> CompletableFuture.completedStage(null);

    /** Allows two attempts. */
    private ChannelSubscriber subscriber(
            OnFailure action, OptionalInt concurrency, Function<Envelope, Optional<Throwable>> consumer) {
        ConsumerSettings settings = TestSettings.of(action, concurrency, Duration.ofHours(1), 0, Optional.empty());
        scheduler = TestDeliveries.scheduler(settings, concurrency.orElse(1), Thread::new, System::nanoTime);
        var consumers = new ChannelSubscriber.Consumers(
                message -> (Envelope) ((Message<?>) message).getPayload(),
                event -> TestDeliveries.of(
                        TestDeliveries.twoAttempts(EventOrigin.BROKER, action, retryDelay),
                        supervision -> consumer.apply(event.get())
                                .map(TestDeliveries::failure)
                                .orElse(CallVerdict.DONE)),
                () -> steps.add("failing"),
                Set::of);
        ChannelSubscriber subscriber = new ChannelSubscriber(settings, scheduler, consumers, assignments::get);
        scheduler.start();
        subscriber.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {
                if (concurrency.isEmpty()) {
                    steps.add("request");
                }
                demand.release((int) count);
            }

            @Override
            public void cancel() {
                steps.add("cancel");
            }
        });
        return subscriber;
    }

    private Message<Envelope> message(String id, String key, int bytes) {
        Envelope event =
                new Envelope(EventMetadata.of(Map.of("id", id, "partitionkey", key), Map.of()), new byte[bytes]);
        return Message.of(event, () -> step("ack" + id), cause -> {
            step("nack" + id);
            return nackResult.apply(cause);
        });
    }

    private CompletionStage<Void> step(String name) {
        steps.add(name);
        return new CompletableFuture<>();
    }

    private void send(ChannelSubscriber subscriber, Message<?> message) {
        await().pollInterval(Duration.ofMillis(1)).until(demand::tryAcquire);
        subscriber.onNext(message);
    }

    private void send(ChannelSubscriber subscriber, Assignment partition, String id, String key) {
        Message<?> message = message(id, key, 0);
        assignments.put(message, partition);
        send(subscriber, message);
    }

    /** Each call is a step. That of event 1 lasts until it gets a permit. */
    private ChannelSubscriber slowFirstCall(Semaphore permit) {
        return subscriber(OnFailure.RETRY, OptionalInt.of(2), event -> {
            if (event.metadata().id().equals("1")) {
                steps.add("begin1");
                permit.acquireUninterruptibly();
            }
            steps.add("call" + event.metadata().id());
            return Optional.empty();
        });
    }

    private static long inAMinute() {
        return System.nanoTime() + Duration.ofMinutes(1).toNanos();
    }

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    /** The consumer fails three times. */
    @ParameterizedTest
    @CsvSource({
        "RETRY, false, call call call call ack",
        "NACK, false, call call nack",
        "SKIP, false, call call ack",
        "SKIP, true, call call call call ack"
    })
    void theChannelContinuesAfterAFailure(OnFailure action, boolean outage, String expected) {
        Throwable failure = outage ? new OutboxStoreException("down") : new SQLException("failed", "23505");
        subscriber(action, OptionalInt.empty(), event -> {
                    steps.add("call");
                    return Optional.of(failure).filter(each -> Collections.frequency(steps, "call") <= 3);
                })
                .onNext(message("", "a", 0));

        await().untilAsserted(() -> assertThat(String.join(" ", steps)).isEqualTo("request " + expected + " request"));
    }

    @Test
    void aStreamThatEndsIsReported() {
        subscriber(OnFailure.RETRY, OptionalInt.empty(), event -> Optional.empty())
                .onError(new IOException("gone"));

        await().untilAsserted(() -> assertThat(steps).contains("failing"));
    }

    @Test
    void otherAggregatesPassAFailingOneButNoAckDoes() {
        AtomicBoolean broken = new AtomicBoolean(true);
        List<String> effects = new CopyOnWriteArrayList<>();
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, OptionalInt.of(2), event -> {
            if (event.metadata().id().equals("1") && broken.get()) {
                return Optional.of(new IOException());
            }
            effects.add(event.metadata().id());
            return Optional.empty();
        });
        List<String> keys = List.of("a", "b", "a", "b", "b");
        for (int i = 0; i < keys.size(); i++) {
            send(subscriber, message(Integer.toString(i + 1), keys.get(i), 0));
        }

        await().untilAsserted(() -> assertThat(effects).containsExactly("2", "4", "5"));
        assertThat(steps).isEmpty();
        broken.set(false);
        await().untilAsserted(() -> assertThat(steps).containsExactly("ack1", "ack2", "ack3", "ack4", "ack5"));
        assertThat(effects).containsExactly("2", "4", "5", "1", "3");
    }

    /** Event 1 is nacked. Event 3, of another aggregate, is sent after that, and so would run after event 2. */
    private void nackTheFirst(List<String> effects) {
        CompletableFuture<Void> secondSent = new CompletableFuture<>();
        ChannelSubscriber subscriber = subscriber(OnFailure.NACK, OptionalInt.of(1), event -> {
            if (event.metadata().id().equals("1")) {
                // A channel that the nack has halted would not request event 2.
                secondSent.join();
                return Optional.of(new IOException());
            }
            effects.add(event.metadata().id());
            return Optional.empty();
        });
        send(subscriber, message("1", "a", 0));
        send(subscriber, message("2", "a", 0));
        secondSent.complete(null);
        await().until(() -> steps.contains("nack1"));
        subscriber.onNext(message("3", "b", 0));
    }

    @Test
    void successorsAndLaterAcksWaitForADeadLetter() {
        CompletableFuture<Void> deadLetter = new CompletableFuture<>();
        nackResult = cause -> deadLetter;
        List<String> effects = new CopyOnWriteArrayList<>();
        nackTheFirst(effects);
        await().until(() -> effects.contains("3"));
        assertThat(effects).containsExactly("3");
        assertThat(steps).containsExactly("nack1");

        deadLetter.complete(null);

        await().untilAsserted(() -> assertThat(steps).containsExactly("nack1", "ack2", "ack3"));
    }

    @Test
    void aNackThatStopsTheConnectorEndsAllCallsAndAcks() {
        nackResult = CompletableFuture::failedStage;
        List<String> effects = new CopyOnWriteArrayList<>();
        nackTheFirst(effects);

        await().until(() -> Collections.frequency(steps, "failing") > 3);

        assertThat(effects).isEmpty();
        assertThat(steps).containsOnly("nack1", "failing");
    }

    @Test
    void aNackThatIsLostInARebalanceDoesNotStopTheChannel() {
        nackResult = cause -> CompletableFuture.failedStage(new IllegalStateException("Not the owner"));
        nackTheFirst(new CopyOnWriteArrayList<>());

        await().untilAsserted(() -> assertThat(steps).containsExactly("nack1", "ack2", "ack3"));
    }

    @Test
    void aPartitionsAcksDoNotWaitForAnother() {
        Semaphore permit = new Semaphore(0);
        ChannelSubscriber subscriber = slowFirstCall(permit);
        send(subscriber, new Assignment(), "1", "a");
        send(subscriber, new Assignment(), "2", "b");

        await().untilAsserted(() -> assertThat(steps).contains("ack2").doesNotContain("ack1"));
        permit.release();
    }

    @Test
    void aRevocationLetsTheRunningCallFinishAndAcksNothingBehindADroppedEvent() {
        Semaphore permit = new Semaphore(0);
        ChannelSubscriber subscriber = slowFirstCall(permit);
        Assignment partition = new Assignment();
        send(subscriber, partition, "1", "a");
        send(subscriber, partition, "2", "a");
        send(subscriber, partition, "3", "b");
        await().until(() -> steps.containsAll(List.of("begin1", "call3")));

        partition.revoke();
        assertThat(partition.awaitCalls(System.nanoTime())).isFalse();
        permit.release();
        assertThat(partition.awaitCalls(inAMinute())).isTrue();

        assertThat(steps).contains("ack1");
        send(subscriber, new Assignment(), "4", "a");
        await().until(() -> steps.contains("ack4"));
        assertThat(steps).doesNotContain("call2", "ack2", "ack3");
    }

    @Test
    void aRevocationEndsThePauseBeforeARetry() {
        retryDelay = Duration.ofHours(1);
        ChannelSubscriber subscriber = subscriber(OnFailure.NACK, OptionalInt.of(1), event -> {
            steps.add("call" + event.metadata().id());
            return event.metadata().id().equals("1") ? Optional.of(new IOException()) : Optional.empty();
        });
        Assignment partition = new Assignment();
        send(subscriber, partition, "1", "a");
        send(subscriber, partition, "2", "b");
        await().until(() -> steps.contains("call2"));

        partition.revoke();
        send(subscriber, new Assignment(), "3", "a");

        await().untilAsserted(() -> assertThat(steps).containsExactly("call1", "call2", "call3", "ack3"));
    }

    @Test
    void aDroppedEventFreesItsPlaceInTheWindow() {
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, OptionalInt.empty(), event -> Optional.empty());

        send(subscriber, new Assignment(() -> false), "1", "a");
        send(subscriber, new Assignment(), "2", "a");

        await().untilAsserted(() -> assertThat(steps).contains("ack2").doesNotContain("ack1"));
    }

    @Test
    void aRevocationDoesNotWaitForAnEventThatPausesBeforeARetry() {
        retryDelay = Duration.ofHours(1);
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, OptionalInt.of(1), event -> {
            steps.add("call" + event.metadata().id());
            return event.metadata().id().equals("1") ? Optional.of(new IOException()) : Optional.empty();
        });
        Assignment partition = new Assignment();
        send(subscriber, partition, "1", "a");
        send(subscriber, new Assignment(), "2", "b");
        await().until(() -> steps.contains("ack2"));

        assertThat(partition.awaitCalls(System.nanoTime())).isTrue();
    }

    @Test
    void anExpiredLeaseStartsNoCall() {
        ChannelSubscriber subscriber = slowFirstCall(new Semaphore(0));
        send(subscriber, new Assignment(() -> false), "2", "a");
        send(subscriber, new Assignment(), "3", "a");

        await().untilAsserted(() -> assertThat(steps).containsExactly("call3", "ack3"));
    }

    @Test
    void aStopFinishesTheEventsBeforeFinishedOnesAndNoOthers() {
        Semaphore permit = new Semaphore(0);
        ChannelSubscriber subscriber = slowFirstCall(permit);
        List<String> keys = List.of("a", "a", "b", "a");
        for (int i = 0; i < keys.size(); i++) {
            send(subscriber, message(Integer.toString(i + 1), keys.get(i), 0));
        }
        await().until(() -> steps.containsAll(List.of("begin1", "call3")));

        subscriber.stop();
        permit.release();
        subscriber.awaitDrained(inAMinute());

        assertThat(steps).containsSubsequence("ack1", "ack2", "ack3").doesNotContain("call4");
    }

    @Test
    @Timeout(30)
    void aStopAlsoFinishesWhatThoseEventsWaitForInAnotherPartition() {
        Semaphore permit = new Semaphore(0);
        ChannelSubscriber subscriber = slowFirstCall(permit);
        Assignment first = new Assignment();
        Assignment second = new Assignment();
        send(subscriber, first, "1", "a");
        send(subscriber, first, "2", "a");
        send(subscriber, second, "3", "a");
        send(subscriber, second, "4", "b");
        await().until(() -> steps.containsAll(List.of("begin1", "call4")));

        subscriber.stop();
        permit.release();
        subscriber.awaitDrained(inAMinute());

        assertThat(steps).contains("ack1", "ack2", "ack3", "ack4");
    }

    @Test
    @Timeout(30)
    void aStopDoesNotWaitForAFailingEvent() {
        retryDelay = Duration.ofHours(1);
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, OptionalInt.of(1), event -> {
            steps.add("call");
            return Optional.of(new IOException());
        });
        send(subscriber, message("1", "a", 0));
        await().until(() -> steps.contains("call"));

        subscriber.stop();
        subscriber.awaitDrained(inAMinute());

        assertThat(steps).containsExactly("call");
    }

    @Test
    void readingAheadStopsAtSixteenMebibytes() {
        AtomicBoolean broken = new AtomicBoolean(true);
        AtomicInteger calls = new AtomicInteger();
        ChannelSubscriber subscriber = subscriber(OnFailure.RETRY, OptionalInt.of(2), event -> {
            calls.incrementAndGet();
            return broken.get() ? Optional.of(new IOException()) : Optional.empty();
        });
        for (int i = 0; i < 16; i++) {
            send(subscriber, message(Integer.toString(i), "a", 1 << 20));
        }

        int before = calls.get();
        await().until(() -> calls.get() > before + 2);
        assertThat(demand.availablePermits()).isZero();
        broken.set(false);
        await().until(() -> demand.availablePermits() == 1);
    }
}
