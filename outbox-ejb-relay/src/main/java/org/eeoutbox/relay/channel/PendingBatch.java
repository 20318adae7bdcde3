package org.eeoutbox.relay.channel;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.eeoutbox.internal.connector.SendBatch;
import org.jspecify.annotations.NullMarked;

/** Turns a connector's acks and nacks for a batch into one stage per event. Thread-safe. */
@NullMarked
final class PendingBatch implements SendBatch {

    private final List<?> messages;
    private final List<CompletableFuture<Void>> results;
    private final Runnable onAck;
    private final BiConsumer<Consumer<Throwable>, Throwable> onNack;

    /** {@code onNack} passes the failure to report to its first argument. */
    PendingBatch(List<?> messages, Runnable onAck, BiConsumer<Consumer<Throwable>, Throwable> onNack) {
        this.messages = messages;
        this.results =
                messages.stream().map(each -> new CompletableFuture<Void>()).toList();
        this.onAck = onAck;
        this.onNack = onNack;
    }

    List<CompletionStage<Void>> results() {
        return List.copyOf(results);
    }

    @Override
    public List<?> messages() {
        return messages;
    }

    @Override
    public void ack(int index) {
        onAck.run();
        results.get(index).complete(null);
    }

    @Override
    public void nack(int index, Throwable cause) {
        onNack.accept(results.get(index)::completeExceptionally, cause);
    }

    CompletionStage<Void> nackAll(Throwable cause) {
        for (int i = 0; i < results.size(); i++) {
            nack(i, cause);
        }
        return CompletableFuture.completedFuture(null);
    }
}
