package org.eeoutbox.relay.consumer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.CallOutcome;
import org.jspecify.annotations.Nullable;

/** What a consumer gets that takes a {@code Message}. A nack fails the delivery; success needs no ack. */
final class DeliveredMessage implements Message<Object> {

    private final @Nullable Object payload;
    private final String consumer;
    private final CallOutcome outcome;

    DeliveredMessage(@Nullable Object payload, String consumer, CallOutcome outcome) {
        this.payload = payload;
        this.consumer = consumer;
        this.outcome = outcome;
    }

    @Override
    public @Nullable Object getPayload() {
        return payload;
    }

    @Override
    public CompletionStage<Void> nack(Throwable reason) {
        if (!outcome.fail(reason)) {
            ConsumerLog.LATE_NACK.log(null, consumer);
        }
        return CompletableFuture.completedStage(null);
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return this::nack;
    }
}
