package org.eeoutbox.internal.config;

import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * A setting that lists classes and packages, separated by commas or spaces. A nested class may be written with a dot or a dollar
 * sign. A package includes its subpackages, and may end with {@code .*}. Immutable.
 */
public final class ClassList {

    private final List<String> entries;

    /** Reads a setting of the application. */
    public ClassList(Config config, Setting setting) {
        entries = Stream.of(new ConfigReader(config).get(setting).text().split("[,\\s]+"))
                .map(entry -> entry.replace('$', '.').replaceFirst("\\.(\\**|class)$", ""))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** The name to suggest for a class. A shell would expand the dollar sign in a nested class's name. */
    public static String entryFor(Class<?> type) {
        return type.getName().replace('$', '.');
    }

    /** Whether the list has a class itself, or its package. */
    public boolean contains(Class<?> type) {
        return entries.contains(entryFor(type)) || covers(type.getPackageName());
    }

    /** Whether the list has a class, its package, or a class that encloses it. */
    public boolean containsOrEncloses(Class<?> type) {
        return covers(entryFor(type));
    }

    private boolean covers(String name) {
        return entries.stream().anyMatch(entry -> entry.equals("*") || (name + ".").startsWith(entry + "."));
    }
}
