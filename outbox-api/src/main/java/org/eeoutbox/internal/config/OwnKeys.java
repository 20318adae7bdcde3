package org.eeoutbox.internal.config;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The keys that are written in the application's own files. Any other key comes from a source that several applications
 * may share, such as the server's system properties. Immutable.
 */
@NullMarked
public final class OwnKeys {

    /** The name of a source that has read one of Quarkus's files. */
    private static final Pattern OF_QUARKUS = Pattern.compile("\\bapplication(-[\\w-]+)?\\.(properties|ya?ml)\\b");

    private final Set<String> names = new HashSet<>();

    /**
     * Reads the files.
     *
     * @param keys of the application's configuration
     * @param loader the application's
     */
    public OwnKeys(ConfigKeys keys, ClassLoader loader) {
        ApplicationFiles.settings(loader).forEach(setting -> names.add(setting.getKey()));
        for (ConfigKeys.Definition definition : keys.definitions()) {
            if (OF_QUARKUS
                    .matcher(String.valueOf(definition.source().getName()))
                    .find()) {
                names.add(definition.key().text());
            }
        }
    }

    /**
     * Looks for a key.
     *
     * @param key without its profile
     * @return whether one of the files has it, in any profile
     */
    public boolean contains(String key) {
        return names.contains(key);
    }
}
