package org.eeoutbox.internal.config;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.spi.MappedEvent;

/**
 * Finds the keys that refer to a variable that is not set, or have a malformed reference. MicroProfile Config reports such a key
 * as absent, so its default would apply. Payara instead drops a reference that follows other text, which is why the
 * references are looked up one by one.
 */
public final class UnsetVariables {

    /** SmallRye Config expands no deeper. */
    private static final int MAX_DEPTH = 32;

    private static final Pattern SECRET_KEY =
            Pattern.compile("(?i).*(password|secret|token|jaas|user.info|[._]keys?$|[._]ur[il]$).*");
    private static final Pattern USUAL_NAME = Pattern.compile("[A-Z][A-Z0-9_]*|[a-z0-9-]+\\.[a-z0-9.-]+");

    private final ConfigReader reader;
    private final ConfigKeys keys;

    /**
     * Lists the keys of the active profiles.
     *
     * @param config the application's configuration
     */
    public UnsetVariables(Config config) {
        this.reader = new ConfigReader(config);
        this.keys = new ConfigKeys(config);
    }

    /**
     * Checks the keys under {@code outbox}.
     *
     * @return a mistake for each affected key, by that key
     */
    public Map<String, Mistake> inSettings() {
        return in(key -> key.after(MappedEvent.PREFIX).isPresent()
                || Stream.of(Setting.values())
                        .anyMatch(each -> each.matches(key) || key.is(each.key(Setting.ALL_CHANNELS))));
    }

    /**
     * Checks some keys.
     *
     * @param isRead selects the keys and environment variables that the outbox reads or passes on
     * @return a mistake for each affected key, by that key
     */
    public Map<String, Mistake> in(Predicate<ConfigKey> isRead) {
        Map<String, Mistake> found = new TreeMap<>();
        if (!value(Config.PROPERTY_EXPRESSIONS_ENABLED).map(Quantities::isTrue).orElse(true)) {
            return found;
        }
        for (ConfigKey key : keys.written().filter(isRead).toList()) {
            // A system property overrides a variable only under the key's own name.
            String name = keys.names().stream()
                    .filter(each -> each.contains(".") && key.is(each))
                    .findFirst()
                    .orElse(key.text());
            Search search = new Search(value(name).isEmpty());
            search.follow(name, 0);
            search.unset.stream().findFirst().ifPresent(unset -> found.put(key.text(), mistake(key.text(), unset)));
            if (search.hasUnclosed) {
                found.putIfAbsent(key.text(), malformed(key.text(), "without a closing '}'"));
            }
        }
        return found;
    }

    /** Quotes no part of the value, which may be a password. */
    private static Mistake malformed(String key, String defect) {
        return new Mistake(
                "'" + key + "' has a reference " + defect + ", so the key would be ignored or incomplete.",
                "Write it as ${NAME}.",
                "put a backslash before the dollar sign, or two in a properties file");
    }

    private static Mistake mistake(String key, String variable) {
        if (variable.isEmpty()) {
            return malformed(key, "without a name");
        }
        // What looks like a reference may be a part of a password.
        boolean hidden = SECRET_KEY.matcher(key).matches()
                && !USUAL_NAME.matcher(variable).matches();
        String name = hidden ? "..." : variable;
        return new Mistake(
                "'" + key + "' refers to ${" + name
                        + "}, which has no value, so the key would be ignored or incomplete.",
                "Set that variable or property.",
                "give the reference a default, as in ${" + name + ":value} or ${" + name + ":}");
    }

    private Optional<String> value(String key) {
        try {
            return reader.text(key);
        } catch (NoSuchElementException | IllegalArgumentException unresolved) {
            return Optional.empty();
        }
    }

    /** Follows one key's references through other properties. */
    private final class Search {

        private final Set<String> unset = new LinkedHashSet<>();
        private final Set<String> visited = new LinkedHashSet<>();
        private final boolean keyIsLost;
        private boolean hasUnclosed;

        Search(boolean keyIsLost) {
            this.keyIsLost = keyIsLost;
        }

        void follow(String property, int depth) {
            if (visited.add(property)) {
                keys.rawInEffect(property).ifPresent(raw -> scan(raw, depth));
            }
        }

        private void scan(String raw, int depth) {
            if (depth > MAX_DEPTH) {
                return;
            }
            for (PropertyReference reference : PropertyReference.in(raw)) {
                if (!reference.closed()) {
                    hasUnclosed = true;
                    continue;
                }
                scan(reference.name(), depth + 1);
                String name = expand(reference.name(), depth + 1);
                follow(name, depth + 1);
                if (value(name).isPresent()) {
                    continue;
                }
                if (reference.fallback() != null) {
                    scan(reference.fallback(), depth + 1);
                } else if (!mayBeEmpty(name, raw.strip().equals(reference.text()))) {
                    unset.add(name);
                }
            }
        }

        /** An empty property is harmless if the key keeps a value, or only stands for an optional {@code ${X:}}. */
        private boolean mayBeEmpty(String property, boolean isWholeValue) {
            Optional<String> raw = keys.rawInEffect(property);
            return raw.isPresent() && (!keyIsLost || (isWholeValue && !raw.get().isBlank()));
        }

        private String expand(String name, int depth) {
            if (depth > MAX_DEPTH) {
                return name;
            }
            String expanded = name;
            for (PropertyReference inner : PropertyReference.in(name)) {
                String value = value(expand(inner.name(), depth + 1))
                        .orElseGet(() -> expand(Objects.toString(inner.fallback(), ""), depth + 1));
                expanded = expanded.replace(inner.text(), value);
            }
            return expanded;
        }
    }
}
