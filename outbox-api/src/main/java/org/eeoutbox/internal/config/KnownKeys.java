package org.eeoutbox.internal.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.spi.MappedEvent;

/** The configuration keys of all modules of the outbox, so that a misspelt one can be told from a right one. */
public final class KnownKeys {

    private static final String PREFIX = "outbox.";

    /** What Kubernetes sets for a service whose name begins like our keys. */
    private static final Pattern OF_KUBERNETES =
            Pattern.compile("[A-Z0-9_]+_(SERVICE_HOST|(SERVICE_)?PORT(_[A-Z0-9_]+)?)");

    /** What outboxctl reads, often in the shell that also starts the application or its tests. */
    private static final List<String> OF_OUTBOXCTL =
            List.of("OUTBOX_URL", "OUTBOX_USER", "OUTBOX_PASSWORD", "OUTBOX_DRIVER");

    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{(?:ENV=|env\\.)?([\\w.-]+)");

    private static final List<Setting> SETTINGS = List.of(Setting.values());
    private static final List<String> KEYS =
            SETTINGS.stream().map(Setting::key).sorted().toList();
    private static final List<String> GENERAL_KEYS = Setting.general().stream()
            .map(each -> each.key(Setting.ALL_CHANNELS))
            .toList();

    private KnownKeys() {}

    /**
     * Keys that begin like ours and mean nothing to us.
     *
     * @param config the application's configuration
     * @return one sentence for each, with the key that was likely meant; usually empty
     */
    public static List<String> strangers(Config config) {
        List<String> strangers = new ArrayList<>(MappedEvent.strangers(config));
        ConfigKeys keys = new ConfigKeys(config);
        strangers.addAll(InvisibleCharacters.warnings(keys));
        for (String name : keys.names()) {
            ConfigKey written = ConfigKey.of(name);
            String key = written.meant();
            if (!key.startsWith(PREFIX)
                    || key.startsWith(MappedEvent.PREFIX)
                    || InvisibleCharacters.isDamaged(name)
                    || !isMistake(key, keys)) {
                continue;
            }
            if (!written.isVariable()) {
                strangers.add("The configuration key '" + key + "' is unknown and has no effect; did you mean '"
                        + nearest(key) + "'?");
            } else if (keys.names().stream().noneMatch(other -> other.startsWith(PREFIX) && written.is(other))) {
                // Payara lists no key for a variable.
                strangers.add("The environment variable '" + name + "' is unknown and has no effect; did you mean '"
                        + nearest(key).replaceAll("[.-]", "_").toUpperCase(Locale.ROOT) + "'?");
            }
        }
        return strangers;
    }

    /**
     * Finds the evident misspellings in the application's own files. Any other unknown key may be the application's own
     * setting, or be meant for another application.
     *
     * @param config the application's configuration
     * @param loader the application's
     * @return one sentence for each, with the key that was meant; usually empty
     */
    public static List<String> misspellings(Config config, ClassLoader loader) {
        ConfigKeys keys = new ConfigKeys(config);
        OwnKeys own = new OwnKeys(keys, loader);
        List<String> misspellings = new ArrayList<>();
        for (String name : keys.names()) {
            ConfigKey key = ConfigKey.of(name);
            if (!own.contains(name) || key.isVariable() || isKnown(key) || InvisibleCharacters.isDamaged(name)) {
                continue;
            }
            String meant = correction(name).orElse(null);
            if (meant != null && !keys.rawInEffect(name).orElse("").isBlank() && !isInAnExpression(name, keys)) {
                misspellings.add(
                        "The configuration key '" + name + "' is unknown, so its value would be ignored. Write '"
                                + meant + "' instead, or remove the key.");
            }
        }
        return misspellings;
    }

    /** Finds the known key of which a key is a typo. The name of its channel or consumer stays as it is written. */
    private static Optional<String> correction(String key) {
        List<String> candidates = new ArrayList<>(GENERAL_KEYS);
        for (Setting setting : SETTINGS) {
            int placeholder = setting.key().indexOf('<');
            if (placeholder < 0) {
                candidates.add(setting.key());
                continue;
            }
            String rest = ConfigKey.of(key)
                    .afterTypoOf(setting.key().substring(0, placeholder))
                    .map(ConfigKey::text)
                    .orElse("");
            for (int end = rest.indexOf('.'); end > 0; end = rest.indexOf('.', end + 1)) {
                candidates.add(setting.key(rest.substring(0, end)));
            }
        }
        return candidates.stream()
                .filter(known -> Spelling.isTypoOf(key, known))
                .findFirst();
    }

    private static boolean isMistake(String key, ConfigKeys keys) {
        if (isListEntry(key, keys)) {
            return false;
        }
        if (!keys.hasVariable(key)) {
            return !isKnown(ConfigKey.of(key));
        }
        return !isKnown(ConfigKey.variableOf(key)) && resemblesASetting(key) && !isInAnExpression(key, keys);
    }

    /** The environment is shared with the application and its scripts, which may have an {@code OUTBOX_DB_URL}. */
    private static boolean resemblesASetting(String key) {
        List<String> words = Spelling.words(key);
        return words.size() > 1
                && KEYS.stream()
                        .anyMatch(known -> Spelling.isTypoOf(key, known)
                                || Spelling.isTypoOf(
                                        words.get(1), Spelling.words(known).get(1)));
    }

    private static boolean isInAnExpression(String key, ConfigKeys keys) {
        return keys.definitions().stream()
                .flatMap(definition -> EXPRESSION.matcher(definition.value()).results())
                .anyMatch(reference -> ConfigKey.variableOf(key).is(reference.group(1)));
    }

    private static String nearest(String key) {
        return GENERAL_KEYS.stream()
                .filter(general -> Spelling.isTypoOf(key, general))
                .findFirst()
                .orElseGet(() -> Spelling.nearest(key, KEYS));
    }

    /**
     * The channel that a key belongs to.
     *
     * @param key any key
     * @return empty if it is not one of {@code outbox.channel.<name>.*}
     */
    public static Optional<String> channelOf(String key) {
        return Setting.below("outbox.channel.<").stream()
                .flatMap(setting -> setting.nameIn(key).stream())
                .findFirst();
    }

    /**
     * Some servers list a key for each environment variable, in which case and dashes are lost. The variable may be meant
     * for others: Kubernetes sets {@code OUTBOX_SERVICE_HOST} and more for a service that is called outbox.
     *
     * @param config the application's configuration
     * @param key one of its keys
     * @return whether there is a variable that may have been meant for it
     */
    public static boolean isGuessed(Config config, String key) {
        return new ConfigKeys(config).hasVariable(key);
    }

    /**
     * The environment variable that sets a key (MicroProfile Config 3.1, section 5.3.2).
     *
     * @param key any key, or the beginning of one
     * @return as many characters: capitals, digits and underscores
     */
    public static String variable(String key) {
        return ConfigKey.variableOf(key).text();
    }

    /** YAML gives a list under its key, with commas, and each entry again under an index. */
    private static boolean isListEntry(String key, ConfigKeys keys) {
        String list = key.replaceFirst("\\[\\d+]$", "");
        return !list.equals(key) && keys.names().contains(list);
    }

    private static boolean isKnown(ConfigKey key) {
        return SETTINGS.stream().anyMatch(setting -> setting.matches(key))
                || GENERAL_KEYS.stream().anyMatch(key::is)
                || key.is("outbox.defaults") // No longer read, but left in many applications.
                || OF_OUTBOXCTL.contains(key.text())
                || OF_KUBERNETES.matcher(key.text()).matches();
    }
}
