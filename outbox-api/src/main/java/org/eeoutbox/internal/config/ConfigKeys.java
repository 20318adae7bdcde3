package org.eeoutbox.internal.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * The keys of a configuration, alike on every server. Payara lists those of the active profile with {@code %dev.} in
 * front, and a variable only as it is written. SmallRye Config also lists a guessed key for each variable. Thread-safe.
 */
public final class ConfigKeys {

    /**
     * A key in one source, whether or not it is in effect.
     *
     * @param source where it is written
     * @param profile such as {@code %prod.}, or empty. A variable's profile stays a part of its name.
     * @param key without that prefix
     */
    public record Definition(ConfigSource source, String profile, ConfigKey key) {

        /**
         * Reads the value from the source.
         *
         * @return with its expressions unexpanded
         */
        public String value() {
            return Optional.ofNullable(source.getValue(profile + key.text())).orElse("");
        }
    }

    private final Config config;
    private final List<String> profilePrefixes;
    private final Set<String> names = new TreeSet<>();
    private final Set<String> variables = new HashSet<>();

    /**
     * Lists the keys of the active profiles.
     *
     * @param config the application's configuration
     */
    public ConfigKeys(Config config) {
        this.config = config;
        profilePrefixes = Stream.of(Config.PROFILE, "smallrye.config.profile", "smallrye.config.profile.parent")
                .flatMap(key -> new ConfigReader(config).text(key).stream())
                .flatMap(ConfigKeys::profiles)
                .map(profile -> "%" + profile + ".")
                .flatMap(
                        prefix -> Stream.of(prefix, ConfigKey.variableOf(prefix).text()))
                .toList();
        for (String listed : config.getPropertyNames()) {
            String meant = InvisibleCharacters.intendedKey(listed);
            if (!meant.equals(listed) && raw(meant).isPresent()) {
                // The server still lists a key that PropertiesRepairs has replaced.
                continue;
            }
            String profile = profilePrefixes.stream()
                    .filter(listed::startsWith)
                    .findFirst()
                    .orElse("");
            String name = listed.substring(profile.length());
            names.add(name);
            variables.add(name.toUpperCase(Locale.ROOT));
        }
    }

    static Stream<String> profiles(String list) {
        return Stream.of(list.split(",")).map(String::strip).filter(profile -> !profile.isEmpty());
    }

    /**
     * Lists keys, variables and guessed keys.
     *
     * @return sorted, and without the active profile's prefix
     */
    public Set<String> names() {
        return Collections.unmodifiableSet(names);
    }

    /**
     * Tests whether a key may be only the server's guess.
     *
     * @param key any key
     * @return whether there is a variable for it, in any case
     */
    public boolean hasVariable(String key) {
        return variables.contains(ConfigKey.variableOf(key).text());
    }

    /**
     * Lists keys and variables.
     *
     * @return sorted, and without the keys that {@linkplain #hasVariable have a variable} or are the guess for another key
     */
    public Stream<ConfigKey> written() {
        Set<String> guesses = new HashSet<>();
        for (String name : names) {
            // A variable may have a key's exact name, dots and capitals included.
            if (!name.equals(name.toLowerCase(Locale.ROOT))) {
                guesses.add(ConfigKey.dotted(name));
            }
        }
        return names.stream()
                .map(ConfigKey::of)
                .filter(key -> key.isVariable() || !(hasVariable(key.text()) || guesses.contains(key.text())));
    }

    /**
     * Finds the keys and variables of a setting that nothing reads.
     *
     * @param setting one with a placeholder
     * @param readFor the channels or consumers for which it is read
     * @return those that name another one
     */
    public List<ConfigKey> unread(Setting setting, Collection<String> readFor) {
        return written()
                .filter(key -> setting.matches(key)
                        && readFor.stream().map(setting::key).noneMatch(key::is))
                .toList();
    }

    /**
     * Lists the keys of all profiles. Some servers show those of an inactive one only in the sources.
     *
     * @return those of the source with the highest ordinal first
     */
    public List<Definition> definitions() {
        List<Definition> found = new ArrayList<>();
        for (ConfigSource source : config.getConfigSources()) {
            for (String name : Optional.ofNullable(source.getPropertyNames()).orElse(Set.of())) {
                int start = name.startsWith("%") ? name.indexOf('.') + 1 : 0;
                found.add(new Definition(source, name.substring(0, start), ConfigKey.of(name.substring(start))));
            }
        }
        return found;
    }

    /**
     * Reads a value from the sources, because servers drop one with an unset reference or expand that to nothing.
     *
     * @param key in full, with its profile if it has one
     * @return with its expressions unexpanded
     */
    public Optional<String> raw(String key) {
        if (key.isEmpty()) {
            // The name in "${}", for which the source of system properties throws.
            return Optional.empty();
        }
        return StreamSupport.stream(config.getConfigSources().spliterator(), false)
                .flatMap(source -> Stream.ofNullable(source.getValue(key)))
                .findFirst();
    }

    /** Returns the unexpanded value that the active profile gives a key, even if it is empty or cannot be expanded. */
    Optional<String> rawInEffect(String key) {
        try {
            String reported = config.getConfigValue(key).getRawValue();
            if (reported != null) {
                return Optional.of(reported);
            }
        } catch (NoSuchElementException | IllegalArgumentException ignored) {
            // Before MicroProfile Config 3.1, an unset reference could throw here. The sources still have the value.
        }
        // Payara reports an empty value as missing.
        return Stream.concat(profilePrefixes.stream(), Stream.of(""))
                .flatMap(profile -> raw(profile + key).stream())
                .findFirst();
    }
}
