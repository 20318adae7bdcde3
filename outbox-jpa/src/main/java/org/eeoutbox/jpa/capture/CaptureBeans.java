package org.eeoutbox.jpa.capture;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.internal.host.ModuleStart;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.relay.UnpublishedChannels;
import org.eeoutbox.jpa.capture.tenant.RouteCheck;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.JdbcStores;
import org.eeoutbox.jpa.wiring.stores.ParkingFactory;
import org.eeoutbox.jpa.wiring.stores.StoreSettings;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;

/** Makes capture's own parts into beans, and checks the event classes when the application starts. */
@ApplicationScoped
public class CaptureBeans {

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    @Produces
    @Singleton
    static CaptureConfig config(CaptureDeployment deployment, HostModule host) {
        Set<String> unpublished = new HashSet<>();
        for (UnpublishedChannels relay : host.defaultBeans(UnpublishedChannels.class)) {
            unpublished.addAll(relay.unpublishedChannels(CaptureBeans.class.getClassLoader()));
        }
        return deployment.captureConfig().withoutChannels(unpublished);
    }

    @Produces
    @Singleton
    static ClassSettings classSettings(CaptureDeployment deployment, Payloads payloads) {
        return new ClassSettings(
                payloads,
                deployment.types(),
                deployment.usedClasses(),
                ConfigProvider.getConfig(ApplicationLoader.of(CaptureBeans.class)));
    }

    @Produces
    @Singleton
    static RefusedEvents refusedEvents(CaptureDeployment deployment) {
        return deployment.refusedEvents();
    }

    @Produces
    @Singleton
    static Payloads payloads(HostModule host) {
        Instance<PayloadSerializer> serializers = host.defaultBeans(PayloadSerializer.class);
        Instance<PayloadProtector> protectors = host.defaultBeans(PayloadProtector.class);
        ClassLoader loader = ApplicationLoader.of(CaptureBeans.class);
        Config config = ConfigProvider.getConfig(loader);
        return Payloads.of(
                serializers.isUnsatisfied() ? new JsonbPayloadSerializer() : serializers.get(),
                protectors.isUnsatisfied() ? AesGcmProtector.of(config) : Optional.of(protectors.get()),
                config,
                loader);
    }

    @Produces
    @Singleton
    static ParkingFactory parking() {
        return JdbcParking::new;
    }

    @Produces
    @Singleton
    static EntityCapture entityCapture(CaptureConfig config, Schema schema) {
        return new EntityCapture(config.mode(), schema);
    }

    @Produces
    @Singleton
    static RouteCheck routeCheck(JdbcStores stores) {
        RelayMode mode = RelayMode.of(ConfigProvider.getConfig(ApplicationLoader.of(CaptureBeans.class)));
        return new RouteCheck(mode == RelayMode.POLLING, stores::hasEverListed);
    }

    /**
     * A unit that generates its own tables gets the outbox's too, unless outbox.schema says otherwise. EclipseLink may
     * generate as late as the unit's first use, so that use must precede the check of the tables.
     */
    @Produces
    @Singleton
    static StoreSettings storeSettings(CaptureDeployment deployment, CaptureConfig config, Capture capture) {
        PersistenceUnit unit = deployment.persistenceUnit();
        boolean create = unit.generatesTables()
                && ConfigProvider.getConfig(ApplicationLoader.of(CaptureBeans.class))
                        .getOptionalValue(Setting.SCHEMA.key(), String.class)
                        .isEmpty();
        Runnable firstUse = () -> ifAvailable(() -> capture.checkUnit(unit));
        Set<String> traits = new HashSet<>();
        traits.add(unit.name());
        traits.add(RelayMode.of(ConfigProvider.getConfig(ApplicationLoader.of(CaptureBeans.class)))
                .name());
        deployment.types().forEach(type -> traits.add(type.eventClass().getName()));
        return new StoreSettings(
                unit.dataSource(),
                config.channels(),
                config.shards(),
                create ? Schema.Mode.CREATE : config.schema(),
                config.retention(),
                config.tables(),
                deployment.reader(),
                unit.generatesTables() ? Optional.of(firstUse) : Optional.empty(),
                traits);
    }

    /**
     * Before the application's own observers, which may fire, and on a thread of the container's, since WildFly finds
     * the bean's resources on no other. Payara may not have bound the names of an application without EJBs yet; its
     * unit is looked at by the first event. After the inbox, which deliveries wait for.
     */
    void serve(
            @Observes @Priority(1) @Initialized(ApplicationScoped.class) Object start,
            CaptureDeployment deployment,
            HostModule host,
            Capture capture) {
        deployment.serve(capture);
        if (HostLoaders.of(CaptureBeans.class).isEmpty()) {
            checkUnit(deployment, host, capture);
        }
    }

    /**
     * Payara ties an EntityManager to the unit of the module that uses it first, which in an EAR may have none. For an
     * outbox in an EJB jar this also replaces the startup observers, which run outside that module.
     */
    @Produces
    static ModuleStart firstUse(CaptureDeployment deployment, HostModule host, Capture capture) {
        return () -> {
            checkUnit(deployment, host, capture);
            if (HostLoaders.of(CaptureBeans.class).isPresent()) {
                ifAvailable(capture::prepareEntity);
            }
        };
    }

    private static void checkUnit(CaptureDeployment deployment, HostModule host, Capture capture) {
        ifAvailable(() -> {
            // Open Liberty only logs a failed injection, and CDI would wrap what Capture's creation throws.
            host.entityManager();
            capture.checkUnit(deployment.persistenceUnit());
        });
    }

    /** Right after the check of the tables. If the database is unavailable, the first event does this. */
    void prepareEntity(@Observes @Priority(ObserverMethod.DEFAULT_PRIORITY + 1) Startup startup, Capture capture) {
        if (HostLoaders.of(CaptureBeans.class).isEmpty()) {
            ifAvailable(capture::prepareEntity);
        }
    }

    private static void ifAvailable(Runnable useOfUnit) {
        try {
            useOfUnit.run();
        } catch (OutboxConfigurationException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The persistence unit of the outbox is not available yet.", e);
        }
    }

    /** Sensitive content that nothing protects fails the start. */
    void start(@Observes Startup startup, CaptureDeployment deployment, ClassSettings settings, CaptureConfig config) {
        deployment.report().require(() -> settings.checkAtStart(config.channels()));
    }
}
