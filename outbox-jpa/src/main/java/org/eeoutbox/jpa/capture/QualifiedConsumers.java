package org.eeoutbox.jpa.capture;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;
import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a consumer that would get an event which its CDI qualifier excludes, since qualifiers are not stored. Thread-safe.
 *
 * <p>Code can add qualifiers with {@code select}, so in general only {@code fire} shows that. The deployment shows it if one
 * injected {@code Event} has the consumer's qualifier, and another has different ones.
 *
 * <p>{@code Named} may merely name a parameter, so it counts only if an event of the consumer's class is injected or fired with one.
 */
@NullMarked
final class QualifiedConsumers {

    /** One qualifier of a consumer's parameter. */
    private record Requirement(String method, UsedClasses.Parameter parameter, Annotation qualifier) {

        boolean concerns(Class<?> fired, EventType type) {
            return parameter.type().isAssignableFrom(fired) && parameter.takes(type);
        }

        boolean isMetBy(Collection<Annotation> qualifiers) {
            return qualifier instanceof Default
                    ? qualifiers.isEmpty()
                    : qualifiers.stream().anyMatch(each -> areEquivalent(each, qualifier));
        }
    }

    /** The qualifiers among some annotations, without {@code Any} and {@code Default}, which containers add to events by themselves. */
    private record Qualifiers(List<Annotation> all) {
        static Qualifiers in(Collection<Annotation> annotations) {
            return new Qualifiers(annotations.stream()
                    .flatMap(each -> Stream.concat(Stream.of(each), repeatedIn(each)))
                    .filter(Qualifiers::counts)
                    .toList());
        }

        boolean hasName() {
            return all.stream().anyMatch(Named.class::isInstance);
        }

        private static boolean counts(Annotation annotation) {
            return annotation.annotationType().isAnnotationPresent(Qualifier.class)
                    && !annotation.annotationType().getName().startsWith("jakarta.enterprise.");
        }

        private static Stream<Annotation> repeatedIn(Annotation container) {
            for (Method member : container.annotationType().getDeclaredMethods()) {
                Class<?> element = member.getReturnType().getComponentType();
                if (member.getName().equals("value")
                        && element != null
                        && element.isAnnotationPresent(Qualifier.class)
                        && element.isAnnotationPresent(Repeatable.class)
                        && element.getAnnotation(Repeatable.class).value() == container.annotationType()) {
                    return Stream.of((Annotation[]) Reflection.member(container, "value"));
                }
            }
            return Stream.empty();
        }
    }

    private record Injection(Class<?> eventClass, Qualifiers qualifiers) {

        boolean canFire(Class<?> type) {
            return eventClass.isAssignableFrom(type) || type.isAssignableFrom(eventClass);
        }
    }

    private final Set<Requirement> requirements = ConcurrentHashMap.newKeySet();
    private final Set<Injection> injections = ConcurrentHashMap.newKeySet();
    private final Set<Requirement> firedWithAName = ConcurrentHashMap.newKeySet();

    void addConsumer(String method, UsedClasses.Parameter parameter, Annotation[] annotations) {
        for (Annotation each : Qualifiers.in(List.of(annotations)).all()) {
            requirements.add(new Requirement(method, parameter, each));
        }
        Stream.of(annotations)
                .filter(Default.class::isInstance)
                .forEach(each -> requirements.add(new Requirement(method, parameter, each)));
    }

    void addInjections(AnnotatedType<?> type) {
        List<Annotated> places = new ArrayList<>(type.getFields());
        type.getMethods().forEach(method -> places.addAll(method.getParameters()));
        type.getConstructors().forEach(constructor -> places.addAll(constructor.getParameters()));
        for (Annotated place : places) {
            if (place.getBaseType() instanceof ParameterizedType generic
                    && generic.getRawType() == Event.class
                    && generic.getActualTypeArguments()[0] instanceof Class<?> fired) {
                injections.add(new Injection(fired, Qualifiers.in(place.getAnnotations())));
            }
        }
    }

    void checkAtStart(List<EventType> types) {
        List<Mistake> mistakes = new ArrayList<>();
        for (Requirement each : requirements) {
            List<Injection> qualified = injections.stream()
                    .filter(injection -> !injection.qualifiers().all().isEmpty())
                    .filter(injection -> types.stream()
                            .anyMatch(type -> type.eventClass().isAssignableFrom(injection.eventClass())
                                    && each.concerns(injection.eventClass(), type)))
                    .toList();
            mistakeAmong(qualified, each).ifPresent(mistakes::add);
        }
        Mistake.refuse(mistakes);
    }

    private static Optional<Mistake> mistakeAmong(List<Injection> qualified, Requirement requirement) {
        List<Injection> excluded = qualified.stream()
                .filter(each -> !requirement.isMetBy(each.qualifiers().all()))
                .toList();
        // Code can add a qualifier that every injection lacks, but cannot remove one that Default excludes.
        return excluded.size() < qualified.size() || requirement.qualifier() instanceof Default
                ? excluded.stream().findFirst().map(each -> mistake(requirement, each.eventClass()))
                : Optional.empty();
    }

    /** Throws if a consumer's qualifier excludes the event. */
    void checkAtFire(Class<?> fired, EventType type, Supplier<Set<Annotation>> annotations) {
        for (Requirement each : requirements) {
            if (!each.concerns(fired, type)) {
                continue;
            }
            Qualifiers qualifiers = Qualifiers.in(annotations.get());
            if (qualifiers.hasName()) {
                firedWithAName.add(each);
            }
            if (!each.isMetBy(qualifiers.all()) && !onlyNamesItsParameter(each)) {
                Mistake.refuse(List.of(mistake(each, fired)));
            }
        }
    }

    private boolean onlyNamesItsParameter(Requirement requirement) {
        return requirement.qualifier() instanceof Named
                && !firedWithAName.contains(requirement)
                && injections.stream()
                        .noneMatch(each -> each.qualifiers().hasName()
                                && each.canFire(requirement.parameter().type()));
    }

    private static boolean areEquivalent(Annotation one, Annotation other) {
        return one.annotationType() == other.annotationType()
                && Stream.of(one.annotationType().getDeclaredMethods())
                        .filter(member -> !member.isSynthetic() && !member.isAnnotationPresent(Nonbinding.class))
                        .map(Method::getName)
                        .allMatch(name ->
                                Objects.deepEquals(Reflection.member(one, name), Reflection.member(other, name)));
    }

    private static Mistake mistake(Requirement unmet, Class<?> fired) {
        return new Mistake(
                "The consumer " + unmet.method() + " has the qualifier " + unmet.qualifier() + ", but "
                        + fired.getName()
                        + (unmet.qualifier() instanceof Default ? " is fired with another" : " is fired without it")
                        + ". Qualifiers are not stored, so the consumer would get those events too.",
                "Declare one event class for each fact, and remove the qualifier.",
                "and the consumer should get all events of that class, only remove its qualifier");
    }
}
