package org.eeoutbox.simulation.host;

import static java.util.Objects.requireNonNullElseGet;

import io.smallrye.config.PropertiesConfigSource;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Extension;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.testing.internal.Deployment;
import org.jboss.weld.config.ConfigurationKey;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.jboss.weld.injection.spi.JpaInjectionServices;
import org.jboss.weld.injection.spi.ResourceInjectionServices;
import org.jboss.weld.injection.spi.ResourceReferenceFactory;
import org.jboss.weld.injection.spi.helpers.SimpleResourceReference;
import org.reactivestreams.Publisher;

/**
 * A CDI container with the outbox's beans, some more, and a configuration of its own. Unlike the test kit's, many can run at
 * once, and several can share a database. Thread-safe.
 */
public final class Application implements AutoCloseable {

    private static final List<Class<?>> PRODUCT = Deployment.of(Application.class).beans().stream()
            .filter(type -> !type.getName().matches("org\\.eeoutbox\\.(simulation|tests)\\..*"))
            .toList();
    private static final Pattern UNUSED = Pattern.compile("(org\\.jboss\\.weld|org\\.eeoutbox\\.relay\\.health)\\..+");
    private static final List<ServiceLoader.Provider<Extension>> EXTENSIONS =
            ServiceLoader.load(Extension.class).stream()
                    .filter(each -> !UNUSED.matcher(each.type().getName()).matches())
                    .toList();

    /** As a thread's context class loader, it selects the configuration and the data source. */
    static final class Loader extends ClassLoader {
        final Database database;

        Loader(Database database) {
            super(Application.class.getClassLoader());
            this.database = database;
        }
    }

    /** The outbox recognises Reactive Messaging by a producer of channels. The simulation subscribes the engines itself. */
    static final class Messaging {
        @Produces
        @Channel("")
        Publisher<Message<Object>> channel() {
            return subscriber -> {};
        }
    }

    /** Weld names its proxy classes after the container, so a container with a used name needs no new classes. */
    private static final Deque<String> FREE_NAMES = new ConcurrentLinkedDeque<>();

    private final String name =
            requireNonNullElseGet(FREE_NAMES.poll(), () -> UUID.randomUUID().toString());
    private final Loader loader;
    private final Config config;
    private final WeldContainer weld;

    /** Deploys it. {@code beans} may include portable extensions. */
    public Application(Database database, Map<String, String> settings, List<Class<?>> beans) {
        Naming.install();
        loader = new Loader(database);
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        config = resolver.getBuilder()
                .withSources(new PropertiesConfigSource(settings, "simulation", 1000))
                .build();
        resolver.registerConfig(config, loader);
        weld = within(loader, () -> builder(database, beans).initialize());
    }

    @SuppressWarnings("unchecked") // Weld only reads the array of extension classes.
    private Weld builder(Database database, List<Class<?>> beans) {
        Weld builder = new Weld(name)
                .disableDiscovery()
                .skipShutdownHook()
                .property(ConfigurationKey.CONCURRENT_DEPLOYMENT.get(), false)
                .property(ConfigurationKey.PRELOADER_THREAD_POOL_SIZE.get(), 0)
                .addServices(
                        new Jta(),
                        injecting(JpaInjectionServices.class, database.entityManager()),
                        injecting(ResourceInjectionServices.class, Jta.REGISTRY))
                .addBeanClass(Messaging.class);
        PRODUCT.forEach(builder::addBeanClass);
        for (Class<?> each : beans) {
            if (Extension.class.isAssignableFrom(each)) {
                builder.addExtensions(each.asSubclass(Extension.class));
            } else {
                builder.addBeanClass(each);
            }
        }
        EXTENSIONS.forEach(each -> builder.addExtension(each.get()));
        return builder;
    }

    /** The outbox injects only one resource of each kind. */
    private static <T> T injecting(Class<T> service, Object resource) {
        ResourceReferenceFactory<Object> factory = () -> new SimpleResourceReference<>(resource);
        return Proxies.of(service, (method, arguments) -> method.getName().startsWith("register") ? factory : null);
    }

    /** The context class loader that its threads need. */
    public ClassLoader loader() {
        return loader;
    }

    /** Its beans, for threads that have its {@link #loader}. */
    public Instance<Object> beans() {
        return weld;
    }

    /** Runs code as one of its threads. */
    public <T> T call(Supplier<T> work) {
        return within(loader, work);
    }

    private static <T> T within(ClassLoader loader, Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    @Override
    public void close() {
        weld.close();
        ConfigProviderResolver.instance().releaseConfig(config);
        FREE_NAMES.push(name);
    }
}
