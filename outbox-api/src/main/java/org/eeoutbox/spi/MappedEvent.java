package org.eeoutbox.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.KnownKeys;

/**
 * An event class that the application does not own, described by configuration in place of {@link Outboxed}:
 * {@code outbox.event."com.acme.Shipped".aggregate=shipment}.
 */
public final class MappedEvent {

    /** What all keys begin with; the class name in quotes and an attribute follow. */
    public static final String PREFIX = "outbox.event.";

    private static final String SENSITIVE = "sensitive";
    private static final List<String> ATTRIBUTES = List.of(
            "aggregate",
            "aggregate-id",
            "allow-zero-id",
            "type",
            "version",
            "ordered",
            "channel",
            "available-at",
            "format",
            SENSITIVE);
    private static final Pattern KEY =
            Pattern.compile(Pattern.quote(PREFIX) + "\"([^\"]+)\"\\.(" + String.join("|", ATTRIBUTES) + ")");

    private final String className;
    private final Config config;

    private MappedEvent(String className, Config config) {
        this.className = className;
        this.config = config;
    }

    /**
     * All mapped classes.
     *
     * @param config the application's configuration
     * @return one for each class that a key other than {@code sensitive} names, sorted by name
     * @throws OutboxConfigurationException if a key begins like those of a mapping and does not go on like one
     */
    public static List<MappedEvent> all(Config config) {
        return named(config).stream().filter(each -> !each.isOnlyMarked()).toList();
    }

    /**
     * Lists the classes that the configuration marks as sensitive. They need not be events themselves.
     *
     * @param config the application's configuration
     * @return the classes, sorted by name
     */
    public static List<MappedEvent> sensitive(Config config) {
        return named(config).stream()
                .filter(each -> new ConfigReader(config).flag(each.key(SENSITIVE), false))
                .toList();
    }

    private boolean isOnlyMarked() {
        return ATTRIBUTES.stream().allMatch(attribute -> value(attribute).isPresent() == attribute.equals(SENSITIVE));
    }

    private static List<MappedEvent> named(Config config) {
        Set<String> classes = new TreeSet<>();
        Set<String> guesses = new TreeSet<>();
        for (String key : names(config)) {
            Matcher parts = KEY.matcher(key);
            boolean guessed = KnownKeys.isGuessed(config, key);
            if (parts.matches()) {
                String name = parts.group(1);
                (guessed && name.equals(name.toLowerCase(Locale.ROOT)) ? guesses : classes).add(name);
            } else if (!guessed) {
                throw new OutboxConfigurationException("'" + key + "' does not map an event class. Write " + PREFIX
                        + "\"<class>\".<attribute>, with the quotes and one of the attributes " + ATTRIBUTES + ".");
            }
        }
        // What a variable overrides has its real name beside the guessed one.
        Set<String> real = classes.stream().map(KnownKeys::variable).collect(Collectors.toSet());
        guesses.removeIf(name -> real.contains(KnownKeys.variable(name)));
        classes.addAll(guesses);
        return classes.stream()
                .map(className -> new MappedEvent(className, config))
                .toList();
    }

    /**
     * Environment variables that would describe a class, if they could tell its name. Some servers list them as they are
     * written only.
     *
     * @param config the application's configuration
     * @return a sentence for each
     */
    public static List<String> strangers(Config config) {
        List<String> starts = names(config).stream()
                .map(KEY::matcher)
                .filter(Matcher::matches)
                .map(parts -> KnownKeys.variable(PREFIX + '"' + parts.group(1) + '"'))
                .toList();
        List<String> strangers = new ArrayList<>();
        for (String name : config.getPropertyNames()) {
            if (name.startsWith(KnownKeys.variable(PREFIX + '"'))
                    && starts.stream().noneMatch(name::startsWith)) {
                strangers.add("The environment variable '" + name
                        + "' maps no event class, because the class name cannot be derived from it; write at least one key "
                        + PREFIX + "\"<class>\".<attribute> into" + " META-INF/microprofile-config.properties.");
            }
        }
        return strangers;
    }

    private static List<String> names(Config config) {
        return new ConfigKeys(config)
                .names().stream().filter(name -> name.startsWith(PREFIX)).toList();
    }

    /**
     * The class that is mapped.
     *
     * @return its binary name; whether there is such a class has not been checked
     */
    public String className() {
        return className;
    }

    /**
     * The key of an attribute, for messages.
     *
     * @param attribute such as {@code "aggregate-id"}
     * @return the full key
     */
    public String key(String attribute) {
        return PREFIX + "\"" + className + "\"." + attribute;
    }

    /**
     * The value of an attribute.
     *
     * @param attribute such as {@code "aggregate-id"}
     * @return the value as it stands in the configuration; empty if it is not set
     */
    public Optional<String> value(String attribute) {
        return new ConfigReader(config).text(key(attribute));
    }
}
