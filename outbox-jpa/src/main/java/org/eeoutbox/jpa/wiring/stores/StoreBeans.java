package org.eeoutbox.jpa.wiring.stores;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.internal.host.ModuleStart;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.relay.ExternalReader;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.jpa.guard.Component;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.ReadEvents;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.presence.JdbcNodeDirectory;
import org.eeoutbox.jpa.store.rollout.JdbcMissedEvents;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.ModuleExtension;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.PublishedArchive;
import org.eeoutbox.spi.Tenants;

/** Exposes store, operations and retention as CDI beans, and checks the tables when the application starts. */
@ApplicationScoped
public class StoreBeans {

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    @Produces
    @Singleton
    static HostModule host(ModuleExtension extension, BeanManager manager, @Any Instance<Object> beans) {
        return extension.host(manager, beans);
    }

    @Produces
    @Singleton
    static JdbcStore.Shared shared(StoreSettings config, Instance<Application> application, ParkingFactory parking) {
        return new JdbcStore.Shared(config, application::get, parking);
    }

    @Produces
    @Singleton
    static JdbcStore defaultStore(StoreSettings config, JdbcStore.Shared shared, HostModule host) {
        DataSource source = host.dataSource("jta-data-source", config.dataSource());
        Component.DATA_SOURCE.check(source.getClass());
        Schema schema = new Schema(source, config.schema(), config.tables(), config.generation());
        return new JdbcStore(Tenants.DEFAULT_STORE, schema, () -> ownRelaySource(host), shared);
    }

    @Produces
    @Singleton
    static Schema schema(JdbcStore store) {
        return store.schema();
    }

    @Produces
    @Singleton
    static OutboxStore store(JdbcStore store) {
        return store.outbox();
    }

    @Produces
    @Singleton
    static Backlog backlog(JdbcStore store) {
        return store.backlog();
    }

    @Produces
    @Singleton
    static OperationsDatabase operations(JdbcStore store) {
        return store.operations();
    }

    @Produces
    @Singleton
    static MissedEvents missedEvents(JdbcStore store, JdbcStores stores, StoreSettings settings) {
        ConfigReader config = new ConfigReader(ConfigProvider.getConfig(ApplicationLoader.of(StoreBeans.class)));
        return new JdbcMissedEvents(
                store.relayRunner(), !settings.retention().published().isZero(), stores::hasEverListed, consumer -> {
                    SettingValue order = config.get(Setting.INBOX_ORDER, consumer);
                    return order.is("reject") || order.is("reject-late");
                });
    }

    @Produces
    @Singleton
    static NodeDirectory nodes(JdbcStore store) {
        return new JdbcNodeDirectory(store.relayRunner());
    }

    @Produces
    @Singleton
    static Parking parking(JdbcStore store) {
        return store.parking();
    }

    @Produces
    @Singleton
    static Application application(
            StoreSettings config, HostModule host, Instance<InboxCounts> inboxes, Instance<RelayStatus> relay) {
        Instance<PublishedArchive> archives = host.beans().select(PublishedArchive.class);
        return new Application(
                ApplicationName.of(config, inboxes),
                config.channels(),
                config.retention(),
                archives,
                archives.handlesStream()
                        .map(archive -> archive.getBean().getBeanClass().getName())
                        .sorted()
                        .collect(Collectors.joining(", ")),
                !relay.isUnsatisfied());
    }

    @Produces
    @Singleton
    static Registration registration(JdbcStore store) {
        return store.registration();
    }

    @Produces
    @Singleton
    static Housekeeping retention(JdbcStore store) {
        return store.housekeeping();
    }

    /** This bean is requested only if an external reader publishes the events. */
    @Produces
    @Singleton
    static ExternalReader externalReader(StoreSettings config, JdbcStore store) {
        return new ReadEvents(
                TimedSource.forRelay(store.relaySource()),
                store.schema(),
                new ReadEvents.Tables(
                        config.channels(), config.shards(), config.retention().published()),
                config.reader().orElseThrow(),
                System::nanoTime);
    }

    private static Optional<DataSource> ownRelaySource(HostModule host) {
        Config config = ConfigProvider.getConfig(ApplicationLoader.of(StoreBeans.class));
        String key = Setting.RELAY_DATASOURCE.key();
        return new ConfigReader(config).text(key).map(name -> host.dataSource(key, name));
    }

    /** Triggers the check, whose parameters already need the data source. */
    record TableCheck() {}

    void startInWar(@Observes Startup startup, Event<TableCheck> check) {
        if (HostLoaders.of(StoreBeans.class).isEmpty()) {
            check.fire(new TableCheck());
        }
    }

    /** An EAR's startup observers run outside its modules, where a data source in {@code java:app} is unknown. */
    @Produces
    static ModuleStart startInEjbJar(Event<TableCheck> check) {
        return () -> HostLoaders.of(StoreBeans.class).ifPresent(host -> check.fire(new TableCheck()));
    }

    /** Tables that do not fit fail the start. An unavailable database is checked again at the first event. */
    void start(
            @Observes TableCheck check,
            StoreSettings config,
            JdbcStore store,
            JdbcStores stores,
            Instance<ExternalReader> reader,
            HostModule host) {
        Instance<PublishedArchive> archives = host.beans().select(PublishedArchive.class);
        if (config.retention().published().isZero() && !archives.isUnsatisfied()) {
            throw new OutboxConfigurationException("There is a bean of type " + PublishedArchive.class.getName()
                    + ", and 'outbox.retention' is PT0S, so it would never receive an event. Set a"
                    + " retention such as PT1H, or remove the bean.");
        }
        // Only this thread is sure to see the application's JNDI names, also if the database is unavailable.
        store.registration();
        stores.start();
        try {
            store.check(() -> config.reader().ifPresent(settings -> reader.get().open()));
            store.schema().advice().ifPresent(advice -> LOG.log(System.Logger.Level.WARNING, "OUTBOX-103 {0}", advice));
        } catch (OutboxStoreException e) {
            LOG.log(System.Logger.Level.WARNING, "OUTBOX-102 {0} The outbox will retry.", e.getMessage());
        }
    }
}
