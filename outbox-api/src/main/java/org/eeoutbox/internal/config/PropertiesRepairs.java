package org.eeoutbox.internal.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.Nullable;

/**
 * Restores what servers lose of a {@code microprofile-config.properties}: the first key after a byte order mark, the keys
 * after a lone carriage return, and the outbox's keys that have {@link InvisibleCharacters} around them. Also strips the
 * name of the profile, which Payara takes with a trailing blank. Refuses a file in UTF-16, of which servers read no key.
 * Other files add no source.
 */
public final class PropertiesRepairs implements ConfigSourceProvider {

    private static final String BOM = "\uFEFF";
    private static final String MALFORMED = "\uFFFD";

    /** For the service loader. */
    public PropertiesRepairs() {}

    @Override
    public List<ConfigSource> getConfigSources(ClassLoader loader) {
        List<PropertiesFile> files = files(loader, "");
        String profiles = Optional.ofNullable(System.getProperty(
                        Config.PROFILE,
                        System.getenv(ConfigKey.variableOf(Config.PROFILE).text())))
                .or(() -> files.stream()
                        .flatMap(file -> Stream.ofNullable(file.intended().get(Config.PROFILE)))
                        .findFirst())
                .orElse("");
        return Stream.concat(
                        files.stream().flatMap(file -> Stream.concat(file.lost(false), file.strippedProfile())),
                        ofProfiles(loader, profiles).stream())
                .toList();
    }

    /**
     * Repairs the files of profiles.
     *
     * @param loader the application's
     * @param profiles their names, separated by commas
     * @return sources with the keys that a server would lose
     */
    public static List<ConfigSource> ofProfiles(ClassLoader loader, String profiles) {
        return ConfigKeys.profiles(profiles)
                .flatMap(profile -> files(loader, "-" + profile).stream())
                .flatMap(file -> file.lost(true))
                .toList();
    }

    static List<PropertiesFile> files(ClassLoader loader, String suffix) {
        return loader.resources("META-INF/microprofile-config" + suffix + ".properties")
                .map(PropertiesRepairs::read)
                .toList();
    }

    private static PropertiesFile read(URL url) {
        try {
            URLConnection connection = url.openConnection();
            connection.setUseCaches(false); // A cached jar would outlive a redeployment.
            try (InputStream in = connection.getInputStream()) {
                byte[] bytes = in.readAllBytes();
                String utf8 = new String(bytes, StandardCharsets.UTF_8);
                if (utf8.indexOf('\0') >= 0) {
                    throw new OutboxConfigurationException(url + " contains NUL bytes, as text in UTF-16 does, and"
                            + " MicroProfile Config cannot read such keys. Save it as UTF-8.");
                }
                String text = utf8.contains(MALFORMED) ? new String(bytes, StandardCharsets.ISO_8859_1) : utf8;
                String intended = utf8.startsWith(BOM) ? utf8.substring(1) : text;
                // SmallRye Config does not end a comment at a lone carriage return, and so may miss what follows one.
                Map<String, String> seen = parse(text.replaceFirst("(?s)\r(?!\n).*", ""));
                return new PropertiesFile(url.toString(), parseRepaired(intended), seen.keySet());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + url, e);
        }
    }

    /** An intact line wins over a damaged one with the same key. */
    private static Map<String, String> parseRepaired(String text) throws IOException {
        Map<String, String> values = new HashMap<>(parse(InvisibleCharacters.repair(text)));
        parse(text).forEach(values::replace);
        return values;
    }

    private static Map<String, String> parse(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        return properties.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, properties::getProperty));
    }

    record PropertiesFile(String name, Map<String, String> intended, Set<String> seenByServer) {

        Stream<ConfigSource> strippedProfile() {
            return Stream.ofNullable(intended.get(Config.PROFILE))
                    .filter(profile -> !profile.equals(profile.strip()))
                    .map(profile -> new Source(name, ordinal() + 2, Map.of(Config.PROFILE, profile.strip())));
        }

        private int ordinal() {
            String given =
                    intended.getOrDefault(ConfigSource.CONFIG_ORDINAL, "").strip();
            return given.matches("-?\\d{1,9}") ? Integer.parseInt(given) : ConfigSource.DEFAULT_ORDINAL;
        }

        /** A profile's keys rank just above the file, and the others just below it, so that profiled keys still win. */
        Stream<ConfigSource> lost(boolean ofProfile) {
            Map<String, String> lost = new HashMap<>(intended);
            lost.keySet().removeAll(seenByServer);
            if (lost.isEmpty()) {
                return Stream.empty();
            }
            if (lost.containsKey(ConfigSource.CONFIG_ORDINAL)) {
                return Stream.of(new Source(name, ordinal(), intended));
            }
            Map<Integer, Map<String, String>> byOrdinal = new HashMap<>();
            lost.forEach((key, value) -> byOrdinal
                    .computeIfAbsent(ordinal() + (ofProfile || key.startsWith("%") ? 1 : -1), _ -> new HashMap<>())
                    .put(key, value));
            return byOrdinal.entrySet().stream().map(each -> new Source(name, each.getKey(), each.getValue()));
        }
    }

    private record Source(String file, int getOrdinal, Map<String, String> values) implements ConfigSource {

        @Override
        public Set<String> getPropertyNames() {
            return Set.copyOf(values.keySet());
        }

        @Override
        public @Nullable String getValue(String key) {
            return values.get(key);
        }

        @Override
        public String getName() {
            return file + " (repaired)";
        }

        /** Without the values, which may be secrets. */
        @Override
        public String toString() {
            return getName();
        }
    }
}
