package org.eeoutbox.jpa.wiring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.NullMarked;

/** Detects a server that ignores the configuration file of a WAR inside an EAR, as Payara does. */
@NullMarked
final class WarConfiguration {
    private WarConfiguration() {}

    /** Describes the first setting that a file on the class path has and that no configuration source knows. */
    static Optional<String> problem(ClassLoader loader) {
        Set<String> known = new HashSet<>();
        ConfigProvider.getConfig(loader).getConfigSources().forEach(source -> known.addAll(source.getPropertyNames()));
        return loader.resources("META-INF/microprofile-config.properties")
                .flatMap(file -> keys(file).stream()
                        .filter(key -> key.startsWith("outbox.") || key.startsWith("mp.messaging."))
                        .filter(key -> !known.contains(key))
                        .map(key -> "The server ignores '" + key + "' in " + file + ". Move the file into a jar in the"
                                + " EAR's lib directory, or into an EJB jar."))
                .findFirst();
    }

    private static Set<String> keys(URL file) {
        try {
            URLConnection connection = file.openConnection();
            connection.setUseCaches(false); // A cached jar would outlive a redeployment.
            try (InputStream in = connection.getInputStream()) {
                Properties properties = new Properties();
                properties.load(in);
                return properties.stringPropertyNames();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
