package org.eeoutbox.quarkus.internal;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.eeoutbox.internal.consumer.LazyResultType;

/** Lets consumers return a {@link Uni}. Thread-safe. */
public final class UniResults implements LazyResultType {

    private final QuarkusPropagation propagation = new QuarkusPropagation();

    /** For the service loader. */
    public UniResults() {}

    @Override
    public Class<?> type() {
        return Uni.class;
    }

    /** Failures are returned and not thrown, since {@code @Transactional} would commit after a checked exception. */
    @Override
    public CompletionStage<?> run(Object result) {
        CompletableFuture<Object> running = new CompletableFuture<>();
        Cancellable subscription =
                ((Uni<?>) result).subscribe().with(running::complete, running::completeExceptionally);
        try {
            running.get();
            return running;
        } catch (ExecutionException e) {
            return running;
        } catch (InterruptedException e) {
            subscription.cancel();
            return CompletableFuture.failedFuture(e);
        } finally {
            propagation.awaitOtherThreads();
        }
    }

    @Override
    public Object of(CompletionStage<?> stage) {
        return Uni.createFrom().completionStage(stage);
    }
}
