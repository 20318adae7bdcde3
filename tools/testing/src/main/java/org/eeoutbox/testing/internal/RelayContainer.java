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
    private static final String CAPTURE = "outbox-jpa";

    private RelayContainer() {}

    /** Replaces the configuration of the context class loader, and discovers the beans on the class path. */
    public static SeContainer start(Map<String, String> settings, Class<?>... moreBeans) {
        configure(settings);
        return startAnother(moreBeans);
    }

    /** As {@link #start}, on a server that has no implementation of Reactive Messaging. */
    public static SeContainer startWithoutMessaging(Map<String, String> settings, Class<?>... moreBeans) {
        configure(settings);
        return startWithout(List.of(CAPTURE, "smallrye-reactive-messaging", "outbox-smallrye"), moreBeans);
    }

    private static void configure(Map<String, String> settings) {
        replaceConfig(new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredSources()
                .withSources(new PropertiesConfigSource(settings, "test", ABOVE_PROPERTY_FILES))
                .build());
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
        return startWithout(List.of(CAPTURE), moreBeans);
    }

    private static SeContainer startWithout(List<String> archives, Class<?>... moreBeans) {
        return SeContainerInitializer.newInstance()
                .setClassLoader(new Hiding(archives, Thread.currentThread().getContextClassLoader()))
                .addBeanClasses(moreBeans)
                .initialize();
    }

    /** Keeps one test's settings from the next. */
    public static void releaseConfig() {
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        resolver.releaseConfig(resolver.getConfig());
    }

    private static final class Hiding extends ClassLoader {
        private final List<String> archives;

        Hiding(List<String> archives, ClassLoader parent) {
            super(parent);
            this.archives = archives;
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            List<URL> all = Collections.list(super.getResources(name));
            if (name.startsWith("META-INF/")) {
                all.removeIf(url -> archives.stream().anyMatch(url.getPath()::contains));
            }
            return Collections.enumeration(all);
        }
    }
}
