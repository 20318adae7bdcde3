package org.eeoutbox.jpa.payload;

import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.reflect.EventClasses;

/**
 * What Apache Johnzon would lose. It writes a record by its methods alone, each under its full name, and the outbox hides the
 * accessors. Showing them is no fix, since Johnzon cannot write a {@code UUID} either.
 */
final class JohnzonRules {

    static final String ADD_YASSON = "Add the dependency org.eclipse:yasson:3.0.4 to the application.";

    private JohnzonRules() {}

    /** Whether Johnzon would omit a component of this class, or write it under a name that no consumer reads. */
    static boolean losesComponents(Class<?> type) {
        if (!type.isRecord() || Stream.of(type.getAnnotations()).anyMatch(JohnzonRules::replacesMapping)) {
            return false;
        }
        return new JsonbClass(type)
                .declared.stream()
                        .filter(property -> property.field != null && !property.isTransient())
                        .anyMatch(component -> !hasNamedGetter(type, component));
    }

    private static boolean replacesMapping(Annotation annotation) {
        return annotation instanceof JsonbTypeAdapter
                || annotation instanceof JsonbTypeSerializer
                || annotation.annotationType().getSimpleName().equals("JohnzonConverter");
    }

    private static boolean hasNamedGetter(Class<?> type, Property component) {
        return Stream.of(type.getMethods())
                .filter(method ->
                        method.getParameterCount() == 0 && !method.getName().equals(component.name))
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(JsonbProperty.class)))
                .anyMatch(named -> named.value().equals(component.writtenName()));
    }

    /** The first such record among the declared parts of a type. */
    static Optional<Class<?>> lostRecordIn(Type type) {
        return Parts.classesOf(type).keySet().stream()
                .filter(JohnzonRules::losesComponents)
                .findFirst();
    }

    /** Whether a declared part has one of Johnzon's own annotations. Yasson would publish what {@code @JohnzonIgnore} hides. */
    static boolean needsJohnzon(Type type) {
        return Parts.classesOf(type).keySet().stream()
                .flatMap(part -> EventClasses.hierarchy(part).stream())
                .filter(owner -> !Shape.isLibrary(owner))
                .flatMap(JohnzonRules::withMembers)
                .flatMap(element -> Stream.of(element.getAnnotations()))
                .anyMatch(annotation -> JsonProviders.isJohnzon(annotation.annotationType()));
    }

    private static Stream<AnnotatedElement> withMembers(Class<?> owner) {
        return Stream.concat(
                Stream.of(owner),
                Stream.concat(Stream.of(owner.getDeclaredFields()), Stream.of(owner.getDeclaredMethods())));
    }

    /** Adds the fields that a class's {@code @JsonbVisibility} shows. Johnzon lets a configured strategy override that annotation. */
    record WithAnnotatedFields(PropertyVisibilityStrategy standard) implements PropertyVisibilityStrategy {

        @Override
        public boolean isVisible(Field field) {
            if (standard.isVisible(field)) {
                return true;
            }
            Class<?> owner = field.getDeclaringClass();
            JsonbVisibility own = owner.getAnnotation(JsonbVisibility.class);
            if (own == null && owner.getPackage() != null) {
                own = owner.getPackage().getAnnotation(JsonbVisibility.class);
            }
            if (own == null) {
                return false;
            }
            try {
                Constructor<? extends PropertyVisibilityStrategy> strategy =
                        own.value().getDeclaredConstructor();
                strategy.setAccessible(true);
                return strategy.newInstance().isVisible(field);
            } catch (ReflectiveOperationException e) {
                throw new JsonbException(
                        "The @JsonbVisibility of " + owner.getName() + " needs a constructor without parameters.", e);
            }
        }

        @Override
        public boolean isVisible(Method method) {
            return standard.isVisible(method);
        }
    }
}
