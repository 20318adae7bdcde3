package org.eeoutbox.internal.host;

import jakarta.enterprise.inject.spi.AnnotatedType;
import java.net.URL;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ClassList;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.reflect.EventClasses;

/**
 * Separates the event classes that an application fires from those that it only has in a shared jar. Any code can fire
 * any class through the {@code BeanManager}, so this decides only whether a missing setting fails the deployment or
 * {@code fire}. It never decides what is captured. Thread-safe.
 */
public final class FiredClasses {

    private static final String WAR_CLASSES = "/WEB-INF/classes";

    private record Injection(Class<?> eventType, String bean, String archive) {

        /** In a test, the WAR's own classes are the folder that has its beans. */
        boolean isInWar() {
            return archive.contains(WAR_CLASSES) || archive.startsWith("file:");
        }
    }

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
            injections.add(new Injection(eventType, type.getJavaClass().getName(), archiveOf(type.getJavaClass())));
        }
    }

    /**
     * Tests whether the application appears to fire a class. An {@code Event} of a supertype, such as {@code Object},
     * counts only within its own archive. A WAR's own classes always count, since CDI does not discover the servlets and
     * the resources without a scope that may fire them.
     *
     * @param eventClass a marked class
     * @param config the application's configuration, which can exempt a class that is not injected itself
     * @return whether the deployment needs that class's settings
     */
    public boolean contains(Class<?> eventClass, Config config) {
        String archive = archiveOf(eventClass);
        boolean presumed = archive.contains(WAR_CLASSES);
        for (Injection each : injections) {
            if (eventClass.isAssignableFrom(each.eventType())) {
                return true;
            }
            presumed |= each.archive().equals(archive)
                    && (each.isInWar() || each.eventType().isAssignableFrom(eventClass));
        }
        return presumed && !isNeverFired(eventClass, config);
    }

    /**
     * Finds an {@code Event} of a supertype, in any archive, through which the application could fire a class. Libraries
     * inject {@code Event<Object>} for events of their own, so a type of the JDK counts only in the WAR's own classes.
     *
     * @param eventClass a marked class
     * @param config the application's configuration
     * @return the bean and the type, for a message; empty also if the configuration exempts the class
     */
    public Optional<String> supertypeOf(Class<?> eventClass, Config config) {
        return injections.stream()
                .filter(each -> each.eventType().isAssignableFrom(eventClass))
                .filter(each -> each.isInWar() || !each.eventType().getName().startsWith("java."))
                .map(each -> "the Event<" + each.eventType().getSimpleName() + "> of " + each.bean())
                .min(Comparator.naturalOrder())
                .filter(found -> !isNeverFired(eventClass, config));
    }

    /**
     * Lists the beans that inject an {@code Event} of a class, or of one of its supertypes outside the JDK.
     *
     * @param type any class
     * @return the names of their classes
     */
    public List<String> injectorsOf(Class<?> type) {
        return injections.stream()
                .filter(each -> each.eventType().isAssignableFrom(type)
                        && !each.eventType().getName().startsWith("java."))
                .map(Injection::bean)
                .toList();
    }

    /**
     * Tests whether the configuration says that the application never publishes a class.
     *
     * @param eventClass any class
     * @param config the application's configuration
     * @return whether {@code outbox.never-fired} lists the class or its package
     */
    public static boolean isNeverFired(Class<?> eventClass, Config config) {
        return new ClassList(config, Setting.NEVER_FIRED).containsOrEncloses(eventClass);
    }

    /** The URL of the class's jar or folder; empty for a generated class. */
    private static String archiveOf(Class<?> type) {
        URL file = type.getResource("/" + type.getName().replace('.', '/') + ".class");
        // The URL may encode the name, so its segments are counted.
        long segments = type.getName().chars().filter(each -> each == '.').count() + 1;
        return file == null ? "" : file.toString().replaceFirst("(/[^/]*){" + segments + "}$", "");
    }
}
