package org.eeoutbox.internal.host;

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the class loader of the EJB module that hosts an outbox in an EAR's lib directory. The library's own loader
 * sees neither that module's classes nor its configuration. Thread-safe.
 */
@NullMarked
public final class HostLoaders {
    private static final Map<ClassLoader, WeakReference<ClassLoader>> HOSTS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private HostLoaders() {}

    /**
     * Records the host.
     *
     * @param library a class of the outbox
     * @param host a class of the module
     */
    public static void register(Class<?> library, Class<?> host) {
        HOSTS.put(library.getClassLoader(), new WeakReference<>(host.getClassLoader()));
    }

    /**
     * Finds the host.
     *
     * @param library a class of the outbox
     * @return empty in a WAR, and until CDI has discovered the module
     */
    public static Optional<ClassLoader> of(Class<?> library) {
        return Optional.ofNullable(HOSTS.get(library.getClassLoader())).map(WeakReference::get);
    }
}
