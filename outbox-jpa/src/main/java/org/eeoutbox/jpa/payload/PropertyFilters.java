package org.eeoutbox.jpa.payload;

import static org.eeoutbox.jpa.payload.MappingProblems.jacksonName;
import static org.eeoutbox.jpa.payload.MappingProblems.names;

import jakarta.persistence.Entity;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a {@code JsonIgnoreProperties} or {@code JsonIncludeProperties} on a property removes anything from its value. */
final class PropertyFilters {

    private static final Set<String> OF_HIBERNATE_PROXIES = Set.of("hibernateLazyInitializer", "handler");

    private PropertyFilters() {}

    static boolean affectsReading(Annotation filter, Type declared) {
        Class<?> value = DeclaredTypes.elementClass(declared);
        return hasUnknownProperties(value) || removesAny(filter, JsonbNames.read(value));
    }

    /** The value may be of a subclass with further properties. Only an entity has Hibernate's proxies among those. */
    static boolean affectsWriting(Annotation filter, Type declared) {
        Class<?> value = DeclaredTypes.elementClass(declared);
        boolean declaredClassDecides = Modifier.isFinal(value.getModifiers())
                || (OF_HIBERNATE_PROXIES.containsAll(names(filter)) && !value.isAnnotationPresent(Entity.class));
        return !declaredClassDecides
                || hasUnknownProperties(value)
                || removesAny(
                        filter,
                        Property.of(value).stream()
                                .flatMap(each -> Stream.of(each.name, Mutators.writtenName(each)))
                                .toList());
    }

    private static boolean hasUnknownProperties(Class<?> value) {
        return !ConsumedClassCheck.hasDefaultMapping(value)
                || Modifier.isAbstract(value.getModifiers())
                || JacksonAnnotations.ofClass(value).stream()
                        .anyMatch(each -> each.annotationType()
                                .getSimpleName()
                                .matches("Jsonb(TypeInfo|TypeSerializer|Visibility)|JsonNaming"));
    }

    private static boolean removesAny(Annotation filter, Collection<String> properties) {
        if (jacksonName(filter).equals("JsonIncludeProperties")) {
            return !names(filter).containsAll(properties);
        }
        return names(filter).stream().anyMatch(properties::contains);
    }
}
