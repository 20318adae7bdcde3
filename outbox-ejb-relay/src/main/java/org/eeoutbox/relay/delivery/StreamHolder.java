package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/**
 * The messages of one incoming channel. The extension vetoes the class as it stands and adds one bean per channel, with
 * an injected field. It has a scope because Payara puts a class without one out of the application's reach.
 */
@ApplicationScoped
public class StreamHolder {

    @Nullable
    Publisher<Message<Object>> stream;

    /** What Reactive Messaging has injected. */
    public Publisher<Message<Object>> stream() {
        return requireNonNull(stream);
    }
}
