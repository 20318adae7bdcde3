package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbNillable;
import jakarta.json.bind.annotation.JsonbProperty;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.Nullable;

/**
 * Finds the properties of a bean that are fired as null but arrive with their initial value, because JSON-B omits a null.
 * Only an instance shows the initial values, so one is created when the first null is seen. Thread-safe.
 */
final class InitialValues {

    private record Candidate(Field field, @Nullable Method getter, String problem) {

        boolean isOmitted(Object bean) {
            if (GraphWalk.read(field, bean) != null) {
                return false;
            }
            Object written = getter == null ? null : GraphWalk.read(getter, bean);
            return written == null || written.equals(Optional.empty());
        }
    }

    private final Class<?> type;
    private volatile List<Candidate> candidates;
    private volatile boolean narrowed;

    InitialValues(Class<?> type, Collection<Property> properties) {
        this.type = type;
        List<Candidate> found = new ArrayList<>();
        for (Property property : properties) {
            Field field = property.field;
            if (field != null
                    && !type.isRecord()
                    && !field.getType().isPrimitive()
                    && property.isVisible()
                    && !property.isTransient()
                    && !isNillable(property, field.getDeclaringClass())
                    && field.trySetAccessible()
                    && (property.getter == null || property.getter.trySetAccessible())) {
                String problem = "A typed consumer gets the initial value of " + type.getName() + "." + property.name
                        + " instead of null, which JSON-B omits. Mark it @JsonbNillable, or use a record.";
                found.add(new Candidate(field, property.getter, problem));
            }
        }
        candidates = List.copyOf(found);
    }

    void check(Object bean, Collection<String> problems) {
        for (Candidate candidate : candidates) {
            if (candidate.isOmitted(bean) && initialised().contains(candidate)) {
                problems.add(candidate.problem());
            }
        }
    }

    private List<Candidate> initialised() {
        if (!narrowed) {
            Object blank = create();
            candidates = candidates.stream()
                    .filter(candidate -> blank != null && !candidate.isOmitted(blank))
                    .toList();
            narrowed = true;
        }
        return candidates;
    }

    /**
     * Creates an instance with the no-argument constructor. Null if a consumer would use a creator instead, or if the
     * constructor cannot be called.
     */
    private @Nullable Object create() {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            return !Mutators.hasCreator(type) && constructor.trySetAccessible() ? constructor.newInstance() : null;
        } catch (ReflectiveOperationException | LinkageError e) {
            return null;
        }
    }

    /** The annotation that is nearest to the property decides. */
    private static boolean isNillable(Property property, Class<?> owner) {
        Stream<Annotation> around = Stream.<AnnotatedElement>concat(
                        EventClasses.hierarchy(owner).stream(), Stream.ofNullable(owner.getPackage()))
                .flatMap(element -> Stream.of(element.getAnnotations()));
        return Stream.concat(property.annotations.stream(), around)
                .flatMap(InitialValues::nillable)
                .findFirst()
                .orElse(false);
    }

    @SuppressWarnings("deprecation") // JSON-B still honours JsonbProperty.nillable.
    private static Stream<Boolean> nillable(Annotation annotation) {
        if (annotation instanceof JsonbNillable nillable) {
            return Stream.of(nillable.value());
        }
        return annotation instanceof JsonbProperty named && named.nillable() ? Stream.of(true) : Stream.empty();
    }
}
