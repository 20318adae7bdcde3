package org.eeoutbox.relay.channel;

import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.NullMarked;

/** Takes messages to a connector. Thread-safe. */
@NullMarked
interface Sink {

    void send(Message<Object> message);

    /** Whether the connector takes nothing more. */
    boolean isCancelled();

    /** Nothing more is sent; what was sent may still be acked. */
    default void end() {}

    /** Releases the connector's client; no ack is awaited any more. */
    void close();

    /** The emitter that the server has wired. */
    record Wired(Emitter<Object> emitter, Runnable closeClient) implements Sink {

        @Override
        public void send(Message<Object> message) {
            emitter.send(message);
        }

        @Override
        public boolean isCancelled() {
            return emitter.isCancelled();
        }

        @Override
        public void close() {
            closeClient.run();
        }
    }
}
