package org.eeoutbox.jpa.wiring;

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
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.internal.host.ModuleStart;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.ReadEvents;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.retention.RuleTable;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.JdbcBacklog;
import org.eeoutbox.jpa.store.JdbcOutboxStore;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.ExternalReader;
import org.eeoutbox.spi.Housekeeping;
import org.eeoutbox.spi.InboxCounts;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.PublishedArchive;
import org.jspecify.annotations.NullMarked;

/** Exposes store, operations and retention as CDI beans, and checks the tables when the application starts. */
@NullMarked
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
    static Schema schema(StoreSettings config) {
        return new Schema(
                dataSource("jta-data-source", config.dataSource()),
                config.schema(),
                config.tables(),
                config.generation());
    }

    @Produces
    @Singleton
    static OutboxStore store(StoreSettings config, Schema schema) {
        boolean history = !config.retention().published().isZero();
        return new JdbcOutboxStore(
                relaySource(config),
                schema,
                config.shards(),
                (sql, channel) -> history || RuleTable.hasHistory(sql, channel));
    }

    @Produces
    @Singleton
    static Backlog backlog(StoreSettings config, Schema schema) {
        return new JdbcBacklog(relaySource(config), schema, config.shards());
    }

    @Produces
    @Singleton
    static OperationsDatabase operations(StoreSettings config, Schema schema) {
        return new OperationsDatabase(relaySource(config), schema);
    }

    @Produces
    @Singleton
    static Registration registration(
            StoreSettings config,
            Schema schema,
            HostModule host,
            Instance<InboxCounts> inboxes,
            Instance<RelayStatus> relay) {
        Instance<PublishedArchive> archives = host.beans().select(PublishedArchive.class);
        Application application = new Application(
                ApplicationName.of(config, inboxes),
                config.channels(),
                config.retention(),
                archives,
                archives.handlesStream()
                        .map(archive -> archive.getBean().getBeanClass().getName())
                        .sorted()
                        .collect(Collectors.joining(", ")),
                !relay.isUnsatisfied());
        return new Registration(application, Optional.of(dataSource("jta-data-source", config.dataSource())), schema);
    }

    @Produces
    @Singleton
    static Housekeeping retention(StoreSettings config, Schema schema, Registration registration) {
        return new Retention(relaySource(config), schema, registration, System::nanoTime);
    }

    /** Asked for only where an external reader publishes. */
    @Produces
    @Singleton
    static ExternalReader externalReader(StoreSettings config, Schema schema) {
        return new ReadEvents(
                relaySource(config),
                schema,
                new ReadEvents.Tables(
                        config.channels(), config.shards(), config.retention().published()),
                config.reader().orElseThrow(),
                System::nanoTime);
    }

    /** The data source for local transactions. */
    public static DataSource relaySource(StoreSettings config) {
        return ownRelaySource().orElseGet(() -> dataSource("jta-data-source", config.dataSource()));
    }

    private static Optional<DataSource> ownRelaySource() {
        Config config = ConfigProvider.getConfig(ApplicationLoader.of(StoreBeans.class));
        String key = "outbox.relay.datasource";
        return new ConfigReader(config).text(key).map(name -> dataSource(key, name));
    }

    private static DataSource dataSource(String origin, String name) {
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException | ClassCastException e) {
            throw new OutboxConfigurationException(
                    "There is no data source '" + name + "', which " + origin + " names. Create it in the server.", e);
        }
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
            Schema schema,
            Registration registration,
            Instance<ExternalReader> reader,
            HostModule host) {
        Instance<PublishedArchive> archives = host.beans().select(PublishedArchive.class);
        if (config.retention().published().isZero() && !archives.isUnsatisfied()) {
            throw new OutboxConfigurationException("There is a bean of type " + PublishedArchive.class.getName()
                    + ", and 'outbox.retention' is PT0S, so it would never receive an event. Set a"
                    + " retention such as PT1H, or remove the bean.");
        }
        try {
            schema.requireShards(config.channels(), config.shards(), relaySource(config));
            if (config.reader().isPresent()) {
                reader.get().open();
            }
            ownRelaySource().ifPresent(schema::requireSame);
            if (config.retention().counters().isPresent()) {
                schema.requireVersion(SequenceFloor.SCHEMA_VERSION, RetentionPeriods.COUNTERS_KEY);
            }
            registration.renew();
            schema.advice().ifPresent(advice -> LOG.log(System.Logger.Level.WARNING, "OUTBOX-103 {0}", advice));
        } catch (OutboxStoreException e) {
            LOG.log(System.Logger.Level.WARNING, "OUTBOX-102 {0} The outbox will retry.", e.getMessage());
        }
    }
}
