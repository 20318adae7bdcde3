package org.eeoutbox.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.Test;

class LocalPublisherTest {

    private static final OutboxEvent EVENT = new OutboxEvent(
            UUID.randomUUID(),
            OutboxMessage.about("order", "1").type("placed").channel("orders").build(),
            OptionalLong.of(1),
            OptionalLong.of(0),
            Instant.EPOCH,
            0,
            1);

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final AtomicLong now = new AtomicLong();
    private boolean databaseDown;

    private LocalPublisher publisher(Handler<OutboxEvent> consumers) {
        Runnable query = () -> {
            if (databaseDown) {
                throw new OutboxStoreException("down");
            }
        };
        return new LocalPublisher(
                event -> new CompletableFuture<>(),
                Map.<String, Executor>of("orders", tasks::add),
                consumers,
                new PoolProbe(query, tasks::add, now::get));
    }

    private LocalPublisher throwing(Exception failure) {
        return publisher(event -> {
            throw failure;
        });
    }

    private Trouble blamed(LocalPublisher publisher) {
        CompletableFuture<Throwable> failure =
                publisher.publish(EVENT).handle((done, cause) -> cause).toCompletableFuture();
        tasks.remove().run();
        assertThat(failure.join()).isNotInstanceOf(TimeoutException.class);
        return new LocalChannel().classify(failure.join()).orElseThrow();
    }

    @Test
    void whatAConsumerThrowsIsTheEventsFault() {
        assertThat(List.of(new IOException(), new TimeoutException(), new SQLException("duplicate", "23505")))
                .allSatisfy(failure -> assertThat(blamed(throwing(failure))).isEqualTo(Trouble.EVENT));
        assertThat(blamed(publisher(event -> {
                    throw new StackOverflowError();
                })))
                .isEqualTo(Trouble.EVENT);
    }

    @Test
    void anOutageIsNotEvenIfTheConsumerHidesIt() {
        assertThat(blamed(throwing(
                        new IllegalStateException(new SQLException("pool", new jakarta.resource.ResourceException())))))
                .isEqualTo(Trouble.CHANNEL);
        databaseDown = true;
        assertThat(blamed(throwing(new IllegalStateException()))).isEqualTo(Trouble.CHANNEL);
    }

    @Test
    void aFailureDuringShutdownCostsNoAttempt() {
        LocalPublisher publisher = throwing(new IllegalStateException());
        publisher.stopping();

        assertThat(blamed(publisher)).isEqualTo(Trouble.CHANNEL);
    }

    @Test
    void aSecondSendJoinsTheRunningDelivery() {
        LocalPublisher publisher = publisher(event -> {});

        List<CompletionStage<Void>> sends = List.of(publisher.publish(EVENT), publisher.publish(EVENT));
        tasks.remove().run();

        assertThat(tasks).isEmpty();
        assertThat(sends).allSatisfy(send -> assertThat(send).isCompleted());
    }

    @Test
    void aConnectionIsNeededOnlyWhileTheProbeIsStuck() {
        LocalPublisher publisher = publisher(event -> {});

        assertThat(publisher.needsConnection("orders")).isFalse();
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(publisher.needsConnection("orders")).isTrue();
        tasks.remove().run();
        assertThat(publisher.needsConnection("orders")).isFalse();
    }
}
