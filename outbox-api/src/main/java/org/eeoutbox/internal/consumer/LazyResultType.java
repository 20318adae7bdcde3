package org.eeoutbox.internal.consumer;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** A host's type of result that does nothing until it has a subscriber, such as Mutiny's {@code Uni}. A service; thread-safe. */
@NullMarked
public interface LazyResultType {

    /**
     * Returns the class of the lazy results, such as {@code Uni}.
     *
     * @return what a consumer declares as its return type
     */
    Class<?> type();

    /**
     * Subscribes to a lazy result, and waits until it ends. An interrupt cancels the subscription.
     *
     * @param result of this type
     * @return a stage that has completed or failed
     */
    CompletionStage<?> run(Object result);

    /**
     * Wraps a completion stage as a lazy result.
     *
     * @param stage the stage to wrap
     * @return a result of this type that ends as the stage does
     */
    Object of(CompletionStage<?> stage);
}
