package org.eeoutbox.testing.internal;

import static java.util.Objects.requireNonNull;

import io.smallrye.config.inject.ConfigExtension;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceUnit;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.jboss.weld.bean.builtin.BeanManagerProxy;
import org.jboss.weld.config.ConfigurationKey;
import org.jboss.weld.environment.se.ContainerLifecycleObserver;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.jboss.weld.injection.producer.NonProducibleInjectionTarget;
import org.jboss.weld.manager.api.WeldManager;
import org.jspecify.annotations.Nullable;

/** One running application with a database of its own. A JVM runs one at a time; the thread that starts it closes it. */
public final class Container implements AutoCloseable {
    private static final Pattern UNUSED_EXTENSIONS =
            Pattern.compile("(io\\.smallrye\\.reactive|org\\.jboss\\.weld|org\\.eeoutbox\\.relay\\.health)\\..+");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable WeldContainer weld;
    private @Nullable Database database;

    /** Deploys the application. The caller closes the container, even if this fails. */
    public void start(Deployment deployment, Map<String, String> overrides) throws IOException, SQLException {
        start(deployment, overrides, new TestBeans(List.of(), deployment), null);
    }

    /** Deploys the application with the test's beans. A server that the test has {@code started} overrides the configured one. */
    public void start(
            Deployment deployment, Map<String, String> overrides, TestBeans testBeans, @Nullable ServerLogin started)
            throws IOException, SQLException {
        ClassLoader loader = enterClassLoader();
        TestConfiguration settings = new TestConfiguration(overrides);
        ServerLogin server =
                started != null ? started : ServerLogin.of(settings.declared()).orElse(null);
        TablePlan tables = TablePlan.of(server, deployment);
        Config config = settings.adaptedTo(tables);
        settings.refuseMisspeltKeys();
        if (server == null) {
            settings.refuseUnreadUrl();
        }
        SetupLog.database(server);
        MigrationTargets.check(deployment, testBeans);
        register(config, loader);
        database = server == null ? openH2(config) : openScratchDatabase(server);
        PersistenceUnits units = new PersistenceUnits(UnitDescriptor.all(loader), database, tables);
        Stream<String> relaySource = config.getOptionalValue("outbox.relay.datasource", String.class).stream();
        opened.push(Naming.install(
                Stream.concat(units.dataSourceNames(), relaySource).toList(), database.source()));
        opened.push(units);
        explainMissingRestRuntime();

        SessionBeans sessionBeans = new SessionBeans(deployment, testBeans);
        StartupCode startup = new StartupCode(tables, tables.migrated() && !settings.declaresSchemaMode("create"));
        SmallRyeMetrics.reset();
        weld = builder(deployment, testBeans)
                .addBeanClass(EjbCalls.class)
                .addServices(new NarayanaServices(), units, new ResourceInjection(database.source()))
                .addExtensions(
                        new RestClients(), new BeanValidation(), startup, testBeans, sessionBeans, new RestContexts())
                .addContainerLifecycleObserver(ContainerLifecycleObserver.afterDeploymentValidation()
                        .priority(0)
                        .notify((event, beans) -> {
                            try {
                                units.start(config, deployment.classes(), beans);
                            } catch (IOException | SQLException e) {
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
        sessionBeans.start(weld, startup);
        startup.finish();
    }

    private Database openH2(Config config) throws SQLException {
        Database h2 = Database.inMemory();
        opened.push(h2);
        Optional<String> schema = config.getOptionalValue("outbox.table.schema", String.class);
        if (schema.isPresent()) {
            h2.execute("CREATE SCHEMA IF NOT EXISTS \"" + schema.get().replace("\"", "\"\"") + '"');
        }
        return h2;
    }

    private Database openScratchDatabase(ServerLogin server) throws SQLException {
        ScratchDatabase scratch = new ScratchDatabase(server);
        opened.push(scratch);
        Database pool = scratch.open();
        opened.push(pool);
        return pool;
    }

    private void explainMissingRestRuntime() {
        try {
            opened.push(MissingRestRuntime.install());
        } catch (LinkageError ignored) {
            // A missing API or a broken implementation matters only to code that uses REST.
        }
    }

    private ClassLoader enterClassLoader() {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(NoBroker.registeredIn(previous));
        opened.push(() -> thread.setContextClassLoader(previous));
        return thread.getContextClassLoader();
    }

    private void register(Config config, ClassLoader loader) {
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        resolver.registerConfig(config, loader);
        opened.push(() -> resolver.releaseConfig(config));
    }

    private Weld builder(Deployment deployment, TestBeans testBeans) {
        String id = "outbox-test-" + UUID.randomUUID();
        // Weld leaves a container running if an observer of its start throws.
        opened.push(() -> Optional.ofNullable(WeldContainer.instance(id)).ifPresent(WeldContainer::close));
        Weld builder = new Weld(id)
                .disableDiscovery()
                .skipShutdownHook()
                .property(ConfigurationKey.CONCURRENT_DEPLOYMENT.get(), false)
                .property(ConfigurationKey.PRELOADER_THREAD_POOL_SIZE.get(), 0)
                .addBeanClass(Demarcation.class)
                .addExtensions(new ServerBeans(), new SessionBeanViews());
        deployment.beans().forEach(builder::addBeanClass);
        ServiceLoader.load(Extension.class).stream()
                .filter(extension ->
                        !UNUSED_EXTENSIONS.matcher(extension.type().getName()).matches())
                .forEach(extension -> builder.addExtension(adapted(extension, testBeans)));
        return builder;
    }

    private static Extension adapted(ServiceLoader.Provider<Extension> extension, TestBeans testBeans) {
        if (extension.type() == ChannelExtension.class) {
            return ChannelExtension.withoutConnectors();
        }
        return extension.type() == ConfigExtension.class ? new ConfigInjection(testBeans) : extension.get();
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
        WeldManager beans = BeanManagerProxy.unwrap(requireNonNull(weld).getBeanManager());
        var context = beans.<T>createCreationalContext(null);
        opened.push(context::release);
        var factory = beans.getInjectionTargetFactory(beans.createAnnotatedType(type));
        SessionBeans.injectReferences(factory.configure());
        var injection = factory.createInjectionTarget(null);
        // Unless it is asked to, Weld injects no resources into a class that it could not create, such as an inner one.
        if (injection instanceof NonProducibleInjectionTarget && hasResources(type)) {
            injection = beans.createInjectionTargetBuilder(injection.getAnnotatedType())
                    .setResourceInjectionEnabled(true)
                    .build();
        }
        injection.inject(type.cast(target), context);
    }

    private static boolean hasResources(Class<?> type) {
        return Annotations.within(type).stream()
                .anyMatch(each -> each instanceof PersistenceContext
                        || each instanceof PersistenceUnit
                        || each instanceof Resource);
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
