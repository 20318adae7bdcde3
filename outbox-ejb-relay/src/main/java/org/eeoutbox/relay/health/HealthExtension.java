package org.eeoutbox.relay.health;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Adds the checks where MicroProfile Health is there. Beans that the container finds by itself would be classes that it
 * cannot load elsewhere; and not every server lets a bean that an extension adds look up others. A container service; not for use by applications.
 */
public class HealthExtension implements Extension {

    private volatile Optional<Supplier<NodeStatus>> node = Optional.empty();

    /** For the container. */
    public HealthExtension() {}

    /** Connects the checks to a node's status. Until then they report that it is starting. */
    public void report(Supplier<NodeStatus> status) {
        node = Optional.of(status);
    }

    void checks(@Observes AfterBeanDiscovery discovery) {
        try {
            HealthChecks.addTo(discovery, () -> node.map(Supplier::get));
        } catch (LinkageError absent) {
            // There is no MicroProfile Health, and so nobody who asks.
        }
    }
}
