package org.eeoutbox.relay.delivery;

import java.util.Optional;

/** Passes an event or a message to the application's consumers. */
@FunctionalInterface
interface Handler<T> {

    void handle(T item) throws Exception;

    /** Returns the failure. That may be an {@code Error}, which must not end the channel either. */
    default Optional<Throwable> attempt(T item) {
        try {
            handle(item);
            return Optional.empty();
        } catch (Throwable e) {
            return Optional.of(e);
        }
    }
}
