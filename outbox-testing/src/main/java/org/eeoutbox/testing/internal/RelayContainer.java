package org.eeoutbox.testing.internal;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;

/** Starts CDI with Reactive Messaging and the relay's channels, but without capture, which needs a server. */
public final class RelayContainer {
    private static final int ABOVE_PROPERTY_FILES = 110;
    private static final int MAX_ATTEMPTS = 1_000;

    private RelayContainer() {}

    /** Replaces the configuration of the context class loader, and discovers the beans on the class path. */
    public static SeContainer start(Map<String, String> settings, Class<?>... moreBeans) {
        replaceConfig(new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredSources()
                .withSources(new PropertiesConfigSource(settings, "test", ABOVE_PROPERTY_FILES))
                .build());
        return startAnother(moreBeans);
    }

    /** Any other thread that reads the configuration between release and registration registers a default one. */
    static void replaceConfig(Config config) {
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        for (int attempt = 1; ; attempt++) {
            releaseConfig();
            try {
                resolver.registerConfig(config, Thread.currentThread().getContextClassLoader());
                return;
            } catch (IllegalStateException alreadyRegistered) {
                if (attempt == MAX_ATTEMPTS) {
                    throw alreadyRegistered;
                }
            }
        }
    }

    /** Starts a container with the configuration of the last {@link #start}, like a second node. */
    public static SeContainer startAnother(Class<?>... moreBeans) {
        return SeContainerInitializer.newInstance()
                .setClassLoader(new WithoutCapture(Thread.currentThread().getContextClassLoader()))
                .addBeanClasses(moreBeans)
                .initialize();
    }

    /** Keeps one test's settings from the next. */
    public static void releaseConfig() {
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        resolver.releaseConfig(resolver.getConfig());
    }

    private static final class WithoutCapture extends ClassLoader {
        WithoutCapture(ClassLoader parent) {
            super(parent);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            List<URL> all = Collections.list(super.getResources(name));
            if (name.startsWith("META-INF/")) {
                all.removeIf(url -> url.getPath().contains("outbox-jpa"));
            }
            return Collections.enumeration(all);
        }
    }
}
