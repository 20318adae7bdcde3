package org.eeoutbox.internal.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.Charset;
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
import org.jspecify.annotations.Nullable;

/**
 * Restores what servers lose of a {@code microprofile-config.properties} that starts with a byte order mark: the first
 * key in UTF-8, all keys in UTF-16. Also strips the name of the profile, which Payara takes with a trailing blank.
 * Restores the outbox's keys that have {@link InvisibleCharacters} around them. Other files add no source.
 */
public final class PropertiesRepairs implements ConfigSourceProvider {

    private static final String BOM = "\uFEFF";
    private static final String MALFORMED = "\uFFFD";
    private static final List<Charset> CHARSETS =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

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
        Stream<PropertiesFile> ofProfiles =
                ConfigKeys.profiles(profiles).flatMap(profile -> files(loader, "-" + profile).stream());
        return Stream.concat(
                        files.stream().flatMap(file -> Stream.concat(file.lost(false), file.strippedProfile())),
                        ofProfiles.flatMap(file -> file.lost(true)))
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
                String unmarked = utf8.contains(MALFORMED) ? new String(bytes, StandardCharsets.ISO_8859_1) : utf8;
                Map<String, String> seen = parse(unmarked);
                for (Charset charset : CHARSETS) {
                    String text = new String(bytes, charset);
                    if (text.startsWith(BOM)) {
                        return new PropertiesFile(url.toString(), parseRepaired(text.substring(1)), seen.keySet());
                    }
                }
                return new PropertiesFile(url.toString(), parseRepaired(unmarked), seen.keySet());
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
                    .computeIfAbsent(ordinal() + (ofProfile || key.startsWith("%") ? 1 : -1), unused -> new HashMap<>())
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
