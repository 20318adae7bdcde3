package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/**
 * A bean into which Reactive Messaging injects the stream of one incoming channel. The extension vetoes the discovered
 * class, and adds one bean per channel. The class has a scope because Payara otherwise makes it invisible to the
 * application.
 */
@ApplicationScoped
public class StreamHolder {

    @Nullable
    Publisher<Message<Object>> stream;

    /** Returns the stream of messages that Reactive Messaging has injected. */
    public Publisher<Message<Object>> stream() {
        return requireNonNull(stream);
    }
}
