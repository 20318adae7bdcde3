package org.eeoutbox.testing.internal;

import jakarta.enterprise.inject.Produces;
import org.eclipse.microprofile.reactive.messaging.Channel;

/**
 * Takes the place of Reactive Messaging, which the relay recognises by a producer of channels. An application then
 * deploys whatever connectors it has, and the test delivers its events.
 */
final class NoMessaging {
    record Nothing() {}

    @Produces
    @Channel("")
    static Nothing channel() {
        return new Nothing();
    }
}
