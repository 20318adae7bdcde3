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
 * @param directSources those whose consumers are planned as without Reactive Messaging; they differ only in the test kit
 * @param standalone whether the outbox cannot count on the connectors of an implementation
 * @param ownConnectorsOnly whether it cannot use those at all
 */
@NullMarked
record MessagingSupport(
        boolean hasApi,
        boolean implemented,
        Set<String> directConnectors,
        Set<String> directSources,
        boolean standalone,
        boolean ownConnectorsOnly) {

    /** The test kit stands in for every connector. */
    static final MessagingSupport KIT_WITH_MESSAGING =
            new MessagingSupport(true, true, Set.of(), Set.of(), false, false);

    /**
     * The test kit replaces every connector, for an application whose server may let the outbox call all consumers of
     * the outbox's own connectors.
     */
    static final MessagingSupport KIT = new MessagingSupport(
            true, true, Set.of(), Set.of("outbox-jms", "outbox-kafka", "outbox-rabbitmq"), false, false);

    /**
     * All own connectors are direct if there is no implementation, or if the modules of an EAR share the outbox: servers
     * wire Reactive Messaging for one module. So is a connector that several WARs of an EAR contain, which the server's
     * implementation would find ambiguous.
     */
    static MessagingSupport of(
            boolean hasApi, boolean implemented, boolean shared, Collection<String> own, Set<String> inOtherWars) {
        Set<String> direct = own.stream()
                .filter(connector -> !implemented || shared || inOtherWars.contains(connector))
                .collect(Collectors.toUnmodifiableSet());
        return new MessagingSupport(hasApi, implemented, direct, direct, !implemented || shared, false);
    }

    boolean isDirect(String connector) {
        return directConnectors.contains(connector);
    }
}
