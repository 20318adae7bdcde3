package org.eeoutbox.relay.consumer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** What a consumer gets that takes a {@code Message}. A nack fails the delivery; success needs no ack. */
final class DeliveredMessage implements Message<Object> {

    private final @Nullable Object payload;
    private final CompletableFuture<Void> nack;

    DeliveredMessage(@Nullable Object payload, CompletableFuture<Void> nack) {
        this.payload = payload;
        this.nack = nack;
    }

    @Override
    public @Nullable Object getPayload() {
        return payload;
    }

    /** The stage fails, so that returning it rolls the inbox's transaction back. */
    @Override
    public CompletionStage<Void> nack(Throwable reason) {
        nack.completeExceptionally(reason);
        return nack;
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return this::nack;
    }
}
