package org.eeoutbox.relay.channel;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What the server and the packaging offer for messaging.
 *
 * @param hasApi whether the application sees the API of Reactive Messaging
 * @param implemented whether it has an implementation
 * @param directConnectors the outbox's own connectors that the outbox opens itself
 */
@NullMarked
record MessagingSupport(boolean hasApi, boolean implemented, Set<String> directConnectors) {

    /**
     * All own connectors are direct if there is no implementation, or if the modules of an EAR share the outbox: servers
     * wire Reactive Messaging for one module. So is a connector that several WARs of an EAR contain, which the server's
     * implementation would find ambiguous.
     */
    static MessagingSupport of(
            boolean hasApi, boolean implemented, boolean shared, Collection<String> own, Set<String> inOtherWars) {
        return new MessagingSupport(
                hasApi,
                implemented,
                own.stream()
                        .filter(connector -> !implemented || shared || inOtherWars.contains(connector))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    boolean isDirect(String connector) {
        return directConnectors.contains(connector);
    }
}
