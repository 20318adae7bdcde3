package org.eeoutbox.testing.internal;

import static java.util.Objects.requireNonNull;

import io.smallrye.config.PropertiesConfigSource;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import java.io.IOException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eeoutbox.internal.config.DefaultSet;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.RelayMode;
import org.jboss.weld.config.ConfigurationKey;
import org.jboss.weld.environment.se.ContainerLifecycleObserver;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.jspecify.annotations.Nullable;

/** One running application with a database of its own. A JVM runs one at a time; the thread that starts it closes it. */
public final class Container implements AutoCloseable {
    /** One shard makes the order of events independent of their aggregates' hashes. */
    private static final Map<String, String> SETTINGS = Map.of(
            "mp.config.profile",
            "test",
            "outbox.schema",
            "create",
            RelayMode.KEY,
            "polling",
            "outbox.messaging.derived-names",
            "true",
            "outbox.shards",
            "1",
            "outbox.retention",
            "P1D");

    /** Encrypts sensitive events if the application gets its key only in production. */
    private static final String OWN_KEY = "kit:" + randomKey();

    private static final int ABOVE_SYSTEM_PROPERTIES = 1000;
    private static final Pattern UNUSED_EXTENSIONS =
            Pattern.compile("(io\\.smallrye\\.reactive|org\\.jboss\\.weld|org\\.eeoutbox\\.relay\\.health)\\..+");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable WeldContainer weld;
    private @Nullable Database database;

    /** Deploys the application. The caller closes the container, even if this fails. */
    public void start(Deployment deployment, Map<String, String> overrides) throws IOException, SQLException {
        ClassLoader loader = enterClassLoader();
        Config config = configure(loader, overrides);
        database = new Database();
        opened.push(database);
        Optional<String> schema = config.getOptionalValue("outbox.table.schema", String.class);
        if (schema.isPresent()) {
            database.execute("CREATE SCHEMA IF NOT EXISTS \"" + schema.get().replace("\"", "\"\"") + '"');
        }
        PersistenceUnits units = new PersistenceUnits(UnitDescriptor.all(loader), database);
        Stream<String> relaySource = config.getOptionalValue("outbox.relay.datasource", String.class).stream();
        opened.push(Naming.install(
                Stream.concat(units.dataSourceNames(), relaySource).toList(), database.source()));
        opened.push(units);
        explainMissingRestRuntime();

        SessionBeans sessionBeans = new SessionBeans(deployment);
        weld = builder(deployment)
                .addServices(new NarayanaServices(), units, new ResourceInjection(database.source()))
                .addExtensions(sessionBeans, restContexts(deployment, config))
                .addContainerLifecycleObserver(ContainerLifecycleObserver.afterDeploymentValidation()
                        .priority(0)
                        .notify((event, beans) -> {
                            try {
                                units.start(config, deployment.classes(), beans);
                            } catch (SQLException e) {
                                event.addDeploymentProblem(e);
                            }
                        }))
                .initialize();
        opened.push(weld);
        RequestContextController request =
                weld.select(RequestContextController.class).get();
        request.activate();
        opened.push(request::deactivate);
        opened.push(NarayanaServices::rollBackIfOpen);
        sessionBeans.start(weld);
    }

    private void explainMissingRestRuntime() {
        try {
            opened.push(MissingRestRuntime.install());
        } catch (LinkageError ignored) {
            // A missing API or a broken implementation matters only to code that uses REST.
        }
    }

    private static RestContexts restContexts(Deployment deployment, Config config) {
        return new RestContexts(type ->
                deployment.injected().contains(type) || DefaultSet.of(config).injectsRestContexts());
    }

    private ClassLoader enterClassLoader() {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(NoBroker.registeredIn(previous));
        opened.push(() -> thread.setContextClassLoader(previous));
        return thread.getContextClassLoader();
    }

    private Config configure(ClassLoader loader, Map<String, String> overrides) {
        Map<String, String> values = new HashMap<>(SETTINGS);
        values.putAll(overrides);
        if (read(loader, values)
                .getOptionalValue(AesGcmProtector.KEYS_KEY, String.class)
                .isEmpty()) {
            values.putIfAbsent(AesGcmProtector.KEYS_KEY, OWN_KEY);
        }
        Config config = read(loader, values);
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        resolver.registerConfig(config, loader);
        opened.push(() -> resolver.releaseConfig(config));
        return config;
    }

    private static String randomKey() {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    private static Config read(ClassLoader loader, Map<String, String> values) {
        return ConfigProviderResolver.instance()
                .getBuilder()
                .forClassLoader(loader)
                .addDefaultSources()
                .addDiscoveredSources()
                .addDiscoveredConverters()
                .withSources(new PropertiesConfigSource(values, "@OutboxTest", ABOVE_SYSTEM_PROPERTIES))
                .build();
    }

    private Weld builder(Deployment deployment) {
        String id = "outbox-test-" + UUID.randomUUID();
        // Weld leaves a container running if an observer of its start throws.
        opened.push(() -> Optional.ofNullable(WeldContainer.instance(id)).ifPresent(WeldContainer::close));
        Weld builder = new Weld(id)
                .disableDiscovery()
                .skipShutdownHook()
                .property(ConfigurationKey.CONCURRENT_DEPLOYMENT.get(), false)
                .property(ConfigurationKey.PRELOADER_THREAD_POOL_SIZE.get(), 0)
                .addBeanClass(Demarcation.class)
                .addExtensions(new ServerBeans(), new SessionBeanViews(), new StartupCode());
        deployment.beans().forEach(builder::addBeanClass);
        ServiceLoader.load(Extension.class).stream()
                .filter(extension ->
                        !UNUSED_EXTENSIONS.matcher(extension.type().getName()).matches())
                .forEach(extension -> builder.addExtension(
                        extension.type() == ChannelExtension.class
                                ? ChannelExtension.withoutConnectors()
                                : extension.get()));
        return builder;
    }

    public DataSource dataSource() {
        return requireNonNull(database).source();
    }

    public Instance<Object> beans() {
        return requireNonNull(weld);
    }

    /** Injects an object that the container did not create. */
    public void inject(Object target) {
        inject(target.getClass(), target);
    }

    private <T> void inject(Class<T> type, Object target) {
        BeanManager beans = requireNonNull(weld).getBeanManager();
        var context = beans.<T>createCreationalContext(null);
        opened.push(context::release);
        var factory = beans.getInjectionTargetFactory(beans.createAnnotatedType(type));
        SessionBeans.injectReferences(factory.configure());
        factory.createInjectionTarget(null).inject(type.cast(target), context);
    }

    @Override
    public void close() {
        IllegalStateException failure = new IllegalStateException("The test application did not stop cleanly.");
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                failure.addSuppressed(e);
            }
        }
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }
}
