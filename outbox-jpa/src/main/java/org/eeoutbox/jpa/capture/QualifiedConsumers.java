package org.eeoutbox.jpa.capture;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Qualifier;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a consumer that would get an event which its CDI qualifier excludes, since qualifiers are not stored. Thread-safe.
 *
 * <p>Code can add qualifiers with {@code select}, so in general only {@code fire} shows that. The deployment shows it if one
 * injected {@code Event} has the consumer's qualifier, and another has different ones.
 *
 * <p>If no event seems to have a qualifier at all, the application relies on getting them all, and is only warned.
 */
@NullMarked
final class QualifiedConsumers {

    private static final int REFUSED_FROM = 5;

    private record Requirement(String method, UsedClasses.Parameter parameter, Annotation qualifier) {

        boolean concerns(Class<?> fired, EventType type) {
            return parameter.type().isAssignableFrom(fired) && parameter.takes(type);
        }

        boolean isMetBy(Collection<Annotation> qualifiers) {
            return qualifiers.stream().anyMatch(each -> areEquivalent(each, qualifier));
        }
    }

    private record Injection(Class<?> eventClass, List<Annotation> qualifiers) {}

    private final Set<Requirement> requirements = ConcurrentHashMap.newKeySet();
    private final Set<Injection> injections = ConcurrentHashMap.newKeySet();
    private final Set<Mistake> logged = ConcurrentHashMap.newKeySet();

    void addConsumer(String method, UsedClasses.Parameter parameter, Annotation[] annotations) {
        qualifiersIn(List.of(annotations)).forEach(each -> requirements.add(new Requirement(method, parameter, each)));
    }

    void addInjections(AnnotatedType<?> type) {
        List<Annotated> places = new ArrayList<>(type.getFields());
        type.getMethods().forEach(method -> places.addAll(method.getParameters()));
        type.getConstructors().forEach(constructor -> places.addAll(constructor.getParameters()));
        for (Annotated place : places) {
            if (place.getBaseType() instanceof ParameterizedType generic
                    && generic.getRawType() == Event.class
                    && generic.getActualTypeArguments()[0] instanceof Class<?> fired) {
                injections.add(new Injection(fired, qualifiersIn(place.getAnnotations())));
            }
        }
    }

    void checkAtStart(List<EventType> types, Config config) {
        List<Mistake> mistakes = new ArrayList<>();
        for (Requirement each : requirements) {
            List<Injection> qualified = injections.stream()
                    .filter(injection -> !injection.qualifiers().isEmpty())
                    .filter(injection -> types.stream()
                            .anyMatch(type -> type.eventClass().isAssignableFrom(injection.eventClass())
                                    && each.concerns(injection.eventClass(), type)))
                    .toList();
            List<Injection> excluded = qualified.stream()
                    .filter(injection -> !each.isMetBy(injection.qualifiers()))
                    .toList();
            if (!excluded.isEmpty() && excluded.size() < qualified.size()) {
                mistakes.add(mistake(each, excluded.get(0).eventClass(), REFUSED_FROM));
            }
        }
        Mistake.report(mistakes, config);
        logged.addAll(mistakes);
    }

    /** Warns once for each consumer and class, or throws each time. */
    void checkAtFire(Class<?> fired, EventType type, Supplier<Set<Annotation>> qualifiers, Config config) {
        for (Requirement each : requirements) {
            if (each.concerns(fired, type) && !each.isMetBy(qualifiers.get())) {
                boolean selects = !qualifiersIn(qualifiers.get()).isEmpty()
                        || injections.stream().anyMatch(injection -> each.isMetBy(injection.qualifiers()));
                Mistake mistake = mistake(each, fired, selects ? REFUSED_FROM : Integer.MAX_VALUE);
                if (!logged.contains(mistake)) {
                    Mistake.report(List.of(mistake), config);
                    logged.add(mistake);
                }
            }
        }
    }

    /** Omits {@code Any} and {@code Default}, which containers add to events by themselves. */
    private static List<Annotation> qualifiersIn(Collection<Annotation> annotations) {
        return annotations.stream()
                .filter(each -> each.annotationType().isAnnotationPresent(Qualifier.class)
                        && !each.annotationType().getName().startsWith("jakarta.enterprise."))
                .toList();
    }

    private static boolean areEquivalent(Annotation one, Annotation other) {
        return one.annotationType() == other.annotationType()
                && Stream.of(one.annotationType().getDeclaredMethods())
                        .filter(member -> !member.isSynthetic() && !member.isAnnotationPresent(Nonbinding.class))
                        .map(Method::getName)
                        .allMatch(name ->
                                Objects.deepEquals(Reflection.member(one, name), Reflection.member(other, name)));
    }

    private static Mistake mistake(Requirement unmet, Class<?> fired, int refusedFrom) {
        return new Mistake(
                "The consumer " + unmet.method() + " has the qualifier " + unmet.qualifier() + ", but "
                        + fired.getName()
                        + " is fired without it. Qualifiers are not stored, so the consumer would get those events too.",
                "Declare one event class for each fact, and remove the qualifier.",
                "and the consumer should get all events of that class, only remove its qualifier",
                refusedFrom);
    }
}
