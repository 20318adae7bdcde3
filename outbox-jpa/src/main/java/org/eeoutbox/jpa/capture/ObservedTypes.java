package org.eeoutbox.jpa.capture;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.NullMarked;

/** The types that an application's observers take. Qualifiers are ignored, so an answer of true means "possibly". Thread-safe. */
@NullMarked
public final class ObservedTypes {

    private static final Pattern OWN_BEAN = Pattern.compile("org[.]eeoutbox[.](jpa|relay|jms|quarkus)[.].*");

    private final Set<String> inAnyPhase = ConcurrentHashMap.newKeySet();
    private final Set<String> insideFire = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, Boolean> answers = new ConcurrentHashMap<>();

    ObservedTypes() {}

    /** Whether an observer is neither the outbox's own nor one of a context's lifecycle, given the names of its class and qualifiers. */
    public static boolean isOfApplication(String beanClass, Stream<String> qualifiers) {
        return !OWN_BEAN.matcher(beanClass).matches()
                && qualifiers.noneMatch(name -> name.startsWith("jakarta.enterprise.context."));
    }

    /**
     * Whether an observer of a type has to run between capture's first and last one. Nearly all do: an event's class may be in
     * a jar that the container does not scan, and may implement any interface. Moving all priorities alike also keeps their order.
     * The container's own events are exempt, since the outbox's start relies on their observers' priorities.
     */
    public static boolean isEnclosed(String rawType) {
        return !rawType.startsWith("jakarta.enterprise.") && !rawType.startsWith("io.quarkus.");
    }

    void add(String rawType, boolean runsInsideFire) {
        inAnyPhase.add(rawType);
        if (runsInsideFire) {
            insideFire.add(rawType);
            answers.clear();
        }
    }

    boolean isObservedInsideFire(Class<?> eventClass) {
        Boolean known = answers.get(eventClass);
        return known != null ? known : answers.computeIfAbsent(eventClass, type -> includes(insideFire, type));
    }

    boolean isObserved(Class<?> eventClass) {
        return includes(inAnyPhase, eventClass);
    }

    private static boolean includes(Set<String> observed, Class<?> eventClass) {
        return observed.contains(Object.class.getName())
                || EventClasses.hierarchy(eventClass).stream().anyMatch(type -> observed.contains(type.getName()));
    }
}
