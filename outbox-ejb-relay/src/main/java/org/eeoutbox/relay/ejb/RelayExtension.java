package org.eeoutbox.relay.ejb;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.RelayMode;
import org.jspecify.annotations.NullMarked;

/**
 * Fails a deployment that would store events although no EJB starts its relay. A container service; not for use by
 * applications. Names no class that needs the EJB API, which the runtime may lack.
 */
@NullMarked
public class RelayExtension implements Extension {
    private static final String RELAY = RelayExtension.class.getPackageName() + ".RelayTimer";

    private volatile boolean stores;
    private volatile boolean deployed;
    private volatile boolean starts;

    /** For the container. */
    public RelayExtension() {}

    void collect(@Observes ProcessBean<?> event) {
        Class<?> type = event.getBean().getBeanClass();
        if (event.getBean().getTypes().contains(Outbox.class)) {
            stores = true;
        } else if (type == CommitSignal.class) {
            // The test kit leaves this package out, and runs the relay itself.
            deployed = true;
        } else if (event instanceof ProcessSessionBean && isRelay(type.getSuperclass())) {
            starts = true;
        }
    }

    private static boolean isRelay(Class<?> type) {
        return type.getName().equals(RELAY) && type.getClassLoader() == RelayExtension.class.getClassLoader();
    }

    void check(@Observes AfterBeanDiscovery discovery) {
        if (HostLoaders.of(RelayExtension.class).isPresent()
                && RelayExtension.class.getResource("WarRelay.class") != null) {
            discovery.addDefinitionError(new OutboxConfigurationException("The EAR has outbox-ejb-relay twice, with"
                    + " and without the classifier 'ear'. Keep outbox-starter-ear as the only starter, and exclude"
                    + " org.eeoutbox:outbox-ejb-relay from other dependencies, such as outbox-kafka."));
        } else if (stores && deployed && !starts && !isOff()) {
            discovery.addDefinitionError(new OutboxConfigurationException("The application would store events that"
                    + " nothing publishes: the relay is a singleton EJB, and the server has not deployed it. In an EAR,"
                    + " let the EJB jar that holds the persistence unit depend on org.eeoutbox:outbox-starter-ear, and"
                    + " remove the other starters from all modules. A WAR needs Jakarta Enterprise Beans Lite (on Open"
                    + " Liberty, the feature enterpriseBeansLite-4.0), and descriptors that are not metadata-complete."
                    + " If another server publishes, set '" + RelayMode.KEY + "' to 'off'."));
        }
    }

    private static boolean isOff() {
        try {
            return RelayMode.of(ConfigProvider.getConfig(ApplicationLoader.of(RelayExtension.class))) == RelayMode.OFF;
        } catch (OutboxConfigurationException reportedWithTheOtherSettings) {
            return false;
        }
    }
}
