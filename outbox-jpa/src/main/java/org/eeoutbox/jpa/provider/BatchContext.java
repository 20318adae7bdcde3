package org.eeoutbox.jpa.provider;

import java.util.Optional;

/**
 * The persistence context of a batch. It is flushed and cleared after each call, which alone does not make the next call start
 * as a single one would: the provider's shared cache knows nothing of uncommitted changes, and some work waits for the commit.
 * An implementation keeps the batch away from that cache, and reports what it cannot make equal. Confined to one thread.
 */
@FunctionalInterface
public interface BatchContext {

    /**
     * Examines a call after its flush and before the context is cleared.
     *
     * @return why its result may differ from that of a single call, as the end of a sentence about the consumer
     */
    Optional<String> difference();

    /** Call it after each flush, which stands for the commit of a single call. */
    default void flushed() {}

    /** The reason for a provider that lacks a member on which batches rely. */
    static Optional<String> unsupported(Throwable cause) {
        return Optional.of("this version of the JPA provider is not supported (" + cause + ")");
    }
}
