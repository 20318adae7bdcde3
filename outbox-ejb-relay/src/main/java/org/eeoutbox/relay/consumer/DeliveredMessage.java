package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Message} that is passed to a consumer with such a parameter. A nack fails the delivery; success needs an
 * ack only with {@code MANUAL}.
 */
final class DeliveredMessage implements Message<Object> {

    private final @Nullable Object payload;
    private final String consumer;
    private final CallOutcome outcome;
    private final CountDownLatch responded = new CountDownLatch(1);

    DeliveredMessage(@Nullable Object payload, String consumer, CallOutcome outcome) {
        this.payload = payload;
        this.consumer = consumer;
        this.outcome = outcome;
    }

    @Override
    public @Nullable Object getPayload() {
        return payload;
    }

    /** Waits for the consumer's first ack or nack. The call's timeout also applies in the test kit, which interrupts no call. */
    void awaitAckOrNack() throws InterruptedException {
        long timeout = outcome.timeout().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        try {
            // An interrupt that the consumer has left behind must not fail a message that it has acked.
            if (responded.getCount() > 0 && !responded.await(timeout, TimeUnit.NANOSECONDS)) {
                ConsumerLog.NEVER_ACKED.log(null, consumer);
                outcome.fail(new TimeoutException(ConsumerLog.NEVER_ACKED.format(consumer)));
            }
        } catch (InterruptedException e) {
            ConsumerLog.NEVER_ACKED.log(null, consumer);
            throw e;
        }
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return () -> {
            responded.countDown();
            return CompletableFuture.completedStage(null);
        };
    }

    @Override
    public CompletionStage<Void> nack(Throwable reason) {
        if (!outcome.fail(reason)) {
            ConsumerLog.LATE_NACK.log(null, consumer);
        }
        responded.countDown();
        return CompletableFuture.completedStage(null);
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return this::nack;
    }
}
