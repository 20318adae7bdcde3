package org.eeoutbox.testing.internal;

import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** A base class for beans in another package, which cannot override its method. */
@NullMarked
public abstract class PackagePrivateConsumer {
    @Incoming("orders")
    @Idempotent("out-of-reach")
    void on(String event) {}
}
