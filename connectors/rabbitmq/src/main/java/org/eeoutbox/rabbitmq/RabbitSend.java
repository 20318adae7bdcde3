package org.eeoutbox.rabbitmq;

import java.util.concurrent.CompletableFuture;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/** A publication that awaits its confirm. The first outcome counts. Thread-safe. */
final class RabbitSend {

    final Publication publication;
    final CompletableFuture<Void> result = new CompletableFuture<>();
    final long startNanos = System.nanoTime();

    /** It was one of several in flight when the broker closed the channel because of one. */
    volatile boolean suspect;

    RabbitSend(Publication publication) {
        this.publication = publication;
    }

    void fail(Trouble trouble, String reason) {
        result.completeExceptionally(new RabbitPublishException(trouble, reason));
    }
}
