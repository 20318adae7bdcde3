package org.eeoutbox.jpa.wiring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.BiPredicate;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.NullMarked;

/**
 * Detects settings in a WAR of an EAR that do not reach the outbox: Payara ignores that file, and an outbox in an EJB jar
 * reads no WAR's.
 */
@NullMarked
final class WarConfiguration {
    private WarConfiguration() {}

    /** Describes the first setting that a file on the outbox's class path has and that no configuration source knows. */
    static Optional<String> problem(ClassLoader loader) {
        return ignored(loader, loader, (key, value) -> key.startsWith("outbox.") || key.startsWith("mp.messaging."))
                .map(setting -> "The server ignores " + setting
                        + ". Move the file into a jar in the EAR's lib directory, or into an EJB jar.");
    }

    /**
     * Describes the first outbox setting in another module's configuration file that the outbox does not see. Ignores
     * the channels of other connectors, which may be that module's own.
     */
    static Optional<String> problem(ClassLoader module, ClassLoader host) {
        return ignored(
                        module,
                        host,
                        (key, value) -> key.startsWith("outbox.")
                                || (key.startsWith("mp.messaging.")
                                        && (key.contains(".connector.outbox-")
                                                || (key.endsWith(".connector") && value.startsWith("outbox-")))))
                .map(setting ->
                        "The outbox does not see " + setting + ". Move its settings into the EJB jar that hosts it.");
    }

    private static Optional<String> ignored(ClassLoader module, ClassLoader host, BiPredicate<String, String> isOurs) {
        Set<String> known = new HashSet<>();
        ConfigProvider.getConfig(host).getConfigSources().forEach(source -> known.addAll(source.getPropertyNames()));
        return module.resources("META-INF/microprofile-config.properties")
                .flatMap(file -> keys(file, isOurs).stream()
                        .filter(key -> !known.contains(key))
                        .map(key -> "'" + key + "' in " + file))
                .findFirst();
    }

    /** Only those in ASCII, since servers read the file in different encodings. */
    private static List<String> keys(URL file, BiPredicate<String, String> isOurs) {
        try {
            URLConnection connection = file.openConnection();
            connection.setUseCaches(false); // A cached jar would outlive a redeployment.
            try (InputStream in = connection.getInputStream()) {
                Properties properties = new Properties();
                properties.load(in);
                return properties.stringPropertyNames().stream()
                        .filter(key -> key.matches("\\p{ASCII}*") && isOurs.test(key, properties.getProperty(key, "")))
                        .sorted()
                        .toList();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
