package org.eeoutbox.relay.consumer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
    private final CompletableFuture<Void> responded = new CompletableFuture<>();

    DeliveredMessage(@Nullable Object payload, String consumer, CallOutcome outcome) {
        this.payload = payload;
        this.consumer = consumer;
        this.outcome = outcome;
    }

    @Override
    public @Nullable Object getPayload() {
        return payload;
    }

    /** Returns a stage that completes when the consumer first acks or nacks this message. */
    CompletionStage<Void> responded() {
        return responded;
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return () -> {
            responded.complete(null);
            return CompletableFuture.completedStage(null);
        };
    }

    @Override
    public CompletionStage<Void> nack(Throwable reason) {
        if (!outcome.fail(reason)) {
            ConsumerLog.LATE_NACK.log(null, consumer);
        }
        responded.complete(null);
        return CompletableFuture.completedStage(null);
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return this::nack;
    }
}
