package org.eeoutbox.relay.ejb;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.DeploymentReport;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.internal.host.LibertyDeployment;
import org.eeoutbox.internal.host.Packaging;
import org.eeoutbox.relay.consumer.UndiscoveredConsumers;
import org.jspecify.annotations.NullMarked;

/**
 * Fails a deployment that would store events although no EJB starts its relay, or that has consumers which are no beans.
 * A container service; not for use by applications.
 * Names no class that needs the EJB API, which the runtime may lack.
 */
@NullMarked
public class RelayExtension implements Extension {
    private static final String RELAY = RelayExtension.class.getPackageName() + ".RelayTimer";
    private static final ClassLoader OWN = RelayExtension.class.getClassLoader();

    private static final String NO_EJB =
            "The application would store events that nothing publishes: the relay is a singleton EJB, and the server"
                    + " has not deployed it. %s If another server publishes, set '" + RelayMode.KEY + "' to 'off'.";
    private static final String EAR_SETUP = "In an EAR, let the EJB jar that holds the persistence unit depend on"
            + " org.eeoutbox:outbox-starter-ear, and remove the other starters from all modules. ";
    private static final String WAR_SETUP = "A WAR needs Jakarta Enterprise Beans Lite (on Open Liberty, the features"
            + " enterpriseBeansLite-4.0 and concurrent-3.0), and descriptors that are not metadata-complete.";
    private static final String STALE_EJB = "The server still uses the EJB classes of an earlier deployment of this"
            + " application, as Open Liberty does after a definition error of CDI. The relay cannot start with those."
            + " Deploy the application again. Restart the server if that fails too.";

    private final UndiscoveredConsumers undiscovered = new UndiscoveredConsumers();
    private volatile boolean stores;

    // Of all outboxes that CDI shows, since each WAR of an EAR may have one.
    private final Set<ClassLoader> outboxes = ConcurrentHashMap.newKeySet();
    private final Set<ClassLoader> relays = ConcurrentHashMap.newKeySet();

    /** For the container. */
    public RelayExtension() {}

    /**
     * Without Concurrency the relay's EJB cannot be loaded, and without Servlet a WAR's initializer cannot. Liberty's messages do not
     * say what is missing. If EJBs are missing too, {@link #check} names all features.
     */
    void requireFeatures(@Observes BeforeBeanDiscovery discovery, BeanManager beans) {
        List<String> missing = LibertyDeployment.missingFeatures();
        boolean cannotLoad = missing.contains("concurrent-3.0") || (missing.contains("servlet-6.0") && hasWarRelay());
        if (cannotLoad && !missing.contains("enterpriseBeansLite-4.0") && !isOff()) {
            LibertyDeployment.releaseEjbs(beans);
            throw new OutboxConfigurationException("The server lacks features that the outbox needs. "
                    + LibertyDeployment.featureAdvice().orElseThrow());
        }
    }

    void collect(@Observes ProcessBean<?> event) {
        Class<?> type = event.getBean().getBeanClass();
        if (event.getBean().getTypes().contains(Outbox.class)) {
            stores = true;
        } else if (type.getName().equals(RunningNode.class.getName())) {
            // The test kit leaves this package out, and runs the relay itself.
            outboxes.add(type.getClassLoader());
        } else if (event instanceof ProcessSessionBean
                && type.getSuperclass().getName().equals(RELAY)) {
            relays.add(type.getSuperclass().getClassLoader());
        }
    }

    void consumer(@Observes ProcessManagedBean<?> event) {
        event.getAnnotatedBeanClass()
                .getMethods()
                .forEach(method -> undiscovered.add(event.getBean().getBeanClass(), method.getJavaMember()));
    }

    void check(@Observes AfterBeanDiscovery discovery) {
        Problems problems = DeploymentReport.of(discovery, RelayExtension.class).problems();
        // Not in the test kit, where each test chooses its beans.
        if (outboxes.contains(OWN)) {
            undiscovered.problems().forEach(problems::add);
        }
        if (HostLoaders.of(RelayExtension.class).isPresent() && hasWarRelay()) {
            problems.add("The EAR has outbox-ejb-relay twice, with"
                    + " and without the classifier 'ear'. Keep outbox-starter-ear as the only starter, and exclude"
                    + " org.eeoutbox:outbox-ejb-relay from the dependencies that 'mvn dependency:tree' shows with it.");
        } else if (stores && outboxes.contains(OWN) && !relays.contains(OWN) && !isOff()) {
            String setup = Packaging.isInEar(RelayExtension.class) ? EAR_SETUP + WAR_SETUP : WAR_SETUP;
            String fix = LibertyDeployment.featureAdvice().orElse(setup);
            problems.add(outboxes.containsAll(relays) ? NO_EJB.formatted(fix) : STALE_EJB);
        }
        outboxes.clear();
        relays.clear();
    }

    private static boolean hasWarRelay() {
        return RelayExtension.class.getResource("WarRelay.class") != null;
    }

    private static boolean isOff() {
        try {
            return RelayMode.of(ConfigProvider.getConfig(ApplicationLoader.of(RelayExtension.class))) == RelayMode.OFF;
        } catch (OutboxConfigurationException reportedWithTheOtherSettings) {
            return false;
        }
    }
}
