package org.eeoutbox.internal.host;

import jakarta.enterprise.inject.spi.AnnotatedType;
import java.net.URL;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.spi.EventClasses;

/**
 * Separates the event classes that an application fires from those that it only has in a shared jar. Any code can fire
 * any class through the {@code BeanManager}, so this decides only whether a missing setting fails the deployment or
 * {@code fire}. It never decides what is captured. Thread-safe.
 */
public final class FiredClasses {

    private record Injection(Class<?> eventType, String archive) {}

    private final Set<Injection> injections = ConcurrentHashMap.newKeySet();

    /** Creates one that knows no injection. */
    public FiredClasses() {}

    /**
     * Notes each {@code Event} that a type injects.
     *
     * @param type one of the application's
     */
    public void add(AnnotatedType<?> type) {
        for (Class<?> eventType : EventClasses.firedBy(type)) {
            injections.add(new Injection(eventType, archiveOf(type.getJavaClass())));
        }
    }

    /**
     * Tests whether the application appears to fire a class. An {@code Event} of a supertype, such as {@code Object},
     * counts only within its own archive. A WAR's own classes always count, since CDI does not discover the servlets and
     * the resources without a scope that may fire them.
     *
     * @param eventClass a marked class
     * @return whether the deployment needs that class's settings
     */
    public boolean contains(Class<?> eventClass) {
        String archive = archiveOf(eventClass);
        for (Injection each : injections) {
            if (eventClass.isAssignableFrom(each.eventType())) {
                return true;
            }
            // In a test, the WAR's own classes are the folder that has its beans.
            if (each.archive().equals(archive)
                    && (archive.startsWith("file:") || each.eventType().isAssignableFrom(eventClass))) {
                return true;
            }
        }
        return archive.contains("/WEB-INF/classes");
    }

    /** The URL of the class's jar or folder; empty for a generated class. */
    private static String archiveOf(Class<?> type) {
        URL file = type.getResource("/" + type.getName().replace('.', '/') + ".class");
        // The URL may encode the name, so its segments are counted.
        long segments = type.getName().chars().filter(each -> each == '.').count() + 1;
        return file == null ? "" : file.toString().replaceFirst("(/[^/]*){" + segments + "}$", "");
    }
}
