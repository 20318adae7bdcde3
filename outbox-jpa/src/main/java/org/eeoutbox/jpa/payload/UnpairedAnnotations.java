package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.ExposedField;
import org.eeoutbox.internal.payload.GetterNames;
import org.eeoutbox.internal.reflect.EventClasses;

/**
 * Finds the annotations of a field that JSON-B does not apply to its getter. JSON-B pairs the two by their exact names, so
 * {@code isBlocked()} is the property "blocked", which has nothing to do with a field {@code isBlocked}.
 */
final class UnpairedAnnotations {

    private UnpairedAnnotations() {}

    /** Returns one message for each annotation, with the fix, and adds the hidden fields that are published to {@code exposed}. */
    static List<String> of(Class<?> type, Collection<Property> properties, List<ExposedField> exposed) {
        List<Field> fields = properties.stream()
                .map(property -> property.field)
                .filter(Objects::nonNull)
                .toList();
        List<String> warnings = new ArrayList<>();
        for (Property property : properties) {
            Method getter = property.getter;
            if (getter == null) {
                continue;
            }
            String name = getter.getDeclaringClass().isRecord() ? getter.getName() : Property.beanName(getter);
            if (fields.stream().noneMatch(field -> field.getName().equals(name))) {
                Getter unpaired = new Getter(getter, name, annotations(type, getter));
                fields.stream()
                        .filter(field -> GetterNames.suggestsField(getter, field))
                        .forEach(field -> warnings.addAll(unpaired.warnings(field, exposed)));
            }
        }
        return warnings;
    }

    /** Returns a getter's annotations, including those of its declarations in superclasses and interfaces. */
    private static List<Annotation> annotations(Class<?> type, Method getter) {
        return EventClasses.hierarchy(type).stream()
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
                .filter(method -> method.getName().equals(getter.getName()) && method.getParameterCount() == 0)
                .flatMap(method -> Stream.of(method.getAnnotations()))
                .toList();
    }

    private record Getter(Method method, String property, List<Annotation> annotations) {

        List<String> warnings(Field field, List<ExposedField> exposed) {
            if (has(JsonbTransient.class)) {
                return List.of();
            }
            String place = field.getDeclaringClass().getName() + "." + field.getName();
            boolean marked = field.isAnnotationPresent(JsonbTransient.class);
            if (marked || Modifier.isTransient(field.getModifiers())) {
                if (has(JsonbProperty.class)) {
                    return List.of();
                }
                ExposedField found = new ExposedField(
                        field.getDeclaringClass(),
                        "JSON-B publishes " + place + " although it is " + (marked ? "@JsonbTransient" : "transient")
                                + cause(),
                        fix("@JsonbTransient"),
                        "@JsonbProperty");
                exposed.add(found);
                return List.of(found.warning());
            }
            return Stream.of(field.getAnnotations())
                    .filter(this::isLost)
                    .map(annotation -> "@" + annotation.annotationType().getSimpleName())
                    .map(annotation ->
                            "JSON-B ignores the " + annotation + " of " + place + cause() + " " + fix(annotation))
                    .toList();
        }

        private boolean isLost(Annotation annotation) {
            if (has(annotation.annotationType())) {
                return false;
            }
            if (annotation instanceof JsonbProperty renamed) {
                return !renamed.value().isEmpty() && !renamed.value().equals(property);
            }
            return annotation
                    .annotationType()
                    .getSimpleName()
                    .matches("Jsonb(.*Format|Type(Adapter|Serializer)|Nillable)");
        }

        private boolean has(Class<? extends Annotation> annotation) {
            return annotations.stream().anyMatch(annotation::isInstance);
        }

        private String cause() {
            return ", because it takes " + method.getName() + "() for another property, '" + property + "'.";
        }

        private String fix(String annotation) {
            return "Put "
                    + annotation + " on that getter (with Lombok, in @Getter(onMethod_ = ...)), or rename the field to "
                    + property + ".";
        }
    }
}
