package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with the writer blocked in a batch of one message. */
class SendQueueTest implements SendQueue.Writer {
    private final AtomicLong clock = new AtomicLong();
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final List<Integer> batches = new CopyOnWriteArrayList<>();
    private final AtomicInteger nacks = new AtomicInteger();
    private final SendQueue queue = new SendQueue(this, Duration.ofSeconds(30), clock::get);

    @Override
    public void write(List<JmsSend> batch) {
        batches.add(batch.size());
        unblocked.join();
    }

    @Override
    public void close() {}

    @BeforeEach
    void block() {
        send(1, 1);
        await().until(() -> batches.size() == 1);
    }

    @AfterEach
    void stop() {
        unblocked.complete(null);
        queue.close();
    }

    @Test
    void retriesDoNotPileUpBehindABlockedWriter() {
        for (int retry = 0; retry < 50; retry++) {
            clock.addAndGet(Duration.ofSeconds(31).toNanos());
            send(100, 1);
            assertThat(nacks).hasValue(retry * 100);
        }
        assertBatches(1, 100);
    }

    @Test
    void batchesAreLimitedInCountAndBytes() {
        send(SendQueue.MAX_MESSAGES, 1);
        send(3, SendQueue.MAX_BYTES / 2);
        assertBatches(1, SendQueue.MAX_MESSAGES, 2, 1);
    }

    @Test
    void aClosedChannelNacksQueuedAndNewMessages() {
        send(2, 1);
        queue.onComplete();
        send(1, 1);
        assertThat(nacks).hasValue(3);
    }

    @Test
    void aWriterThatThrowsNacksEachBatch() {
        send(2, 1);
        unblocked.completeExceptionally(new NoClassDefFoundError());
        await().until(() -> nacks.get() == 3);
    }

    private void assertBatches(Integer... sizes) {
        unblocked.complete(null);
        await().untilAsserted(() -> assertThat(batches).containsExactly(sizes));
    }

    private void send(int count, int bytes) {
        OutboxMessage content = OutboxMessage.about("order", "1")
                .type("placed")
                .payload(new byte[bytes])
                .build();
        for (int i = 0; i < count; i++) {
            queue.onNext(Message.of(new OutgoingEvent("orders", Map.of(), content, null))
                    .withNack(failure -> {
                        nacks.incrementAndGet();
                        return CompletableFuture.completedFuture(null);
                    }));
        }
    }
}
