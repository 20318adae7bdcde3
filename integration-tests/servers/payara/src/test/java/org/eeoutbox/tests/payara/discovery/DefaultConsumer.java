package org.eeoutbox.tests.payara.discovery;

import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** Gives a consumer to the beans that implement it. */
@NullMarked
public interface DefaultConsumer {
    @Incoming("notes")
    @Idempotent("notes")
    default void on(String event) {}
}
