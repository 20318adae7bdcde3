package org.eeoutbox.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.relay.consumer.FailurePolicy;
import org.eeoutbox.relay.engine.RelayConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Subscription;

class ChannelSubscriberTest {

    private final ConsumerThreads thread = new ConsumerThreads(Thread::new, 1);
    private final List<String> steps = new CopyOnWriteArrayList<>();

    /** Allows two attempts; the consumer fails three times. */
    private ChannelSubscriber subscriber(FailurePolicy.Action action, Exception failure) {
        FailurePolicy policy =
                new FailurePolicy(new RelayConfig.Retry(2, Duration.ofMillis(1), Duration.ofMillis(2)), action);
        var consumers = new ChannelSubscriber.Consumers(
                message -> {
                    steps.add("call");
                    if (Collections.frequency(steps, "call") <= 3) {
                        throw failure;
                    }
                },
                message -> "1",
                () -> steps.add("failing"));
        ChannelSubscriber subscriber = new ChannelSubscriber("orders", policy, thread, consumers);
        subscriber.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {
                steps.add("request");
            }

            @Override
            public void cancel() {
                steps.add("cancel");
            }
        });
        thread.start();
        return subscriber;
    }

    private CompletionStage<Void> step(String name) {
        steps.add(name);
        return new CompletableFuture<>();
    }

    @AfterEach
    void stop() {
        thread.stop();
    }

    @ParameterizedTest
    @CsvSource({
        "RETRY, 23505, call call call call ack",
        "NACK, 23505, call call nack",
        "SKIP, 23505, call call ack",
        "SKIP, 08006, call call call call ack"
    })
    void theChannelContinuesAfterAFailure(FailurePolicy.Action action, String sqlState, String expected) {
        subscriber(action, new SQLException("failed", sqlState))
                .onNext(Message.of("", () -> step("ack"), cause -> step("nack")));

        await().untilAsserted(() -> assertThat(String.join(" ", steps)).isEqualTo("request " + expected + " request"));
    }

    @Test
    void aStreamThatEndsIsReported() {
        subscriber(FailurePolicy.Action.RETRY, new IOException()).onError(new IOException("gone"));

        await().untilAsserted(() -> assertThat(steps).contains("failing"));
    }
}
