package org.eeoutbox.jpa.payload;

import static org.eeoutbox.jpa.payload.MappingProblems.attribute;
import static org.eeoutbox.jpa.payload.MappingProblems.jacksonName;

import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.Nullable;

/** Looks up Jackson's annotations by their simple names, since Jackson is no dependency. */
final class JacksonAnnotations {

    private JacksonAnnotations() {}

    /** Returns the first annotation whose name matches a regular expression. */
    static @Nullable Annotation find(List<Annotation> annotations, String name) {
        for (Annotation annotation : expand(annotations)) {
            if (jacksonName(annotation).matches(name)) {
                return annotation;
            }
        }
        return null;
    }

    /** Returns a class's annotations, followed by those that it inherits. */
    static List<Annotation> ofClass(Class<?> type) {
        return EventClasses.hierarchy(type).stream()
                .flatMap(each -> annotations(each).stream())
                .toList();
    }

    /** Returns the JSON name that a property's annotations give it, or null if Jackson derives it from the accessors. */
    static @Nullable String explicitName(List<Annotation> annotations, @Nullable Field field) {
        for (Annotation annotation : expand(annotations)) {
            if (jacksonName(annotation).matches("Json(Property|Getter|Setter)")
                    && !attribute(annotation, "value").equals("")) {
                return attribute(annotation, "value").toString();
            }
        }
        return field != null && find(annotations(field), "JsonProperty") != null ? field.getName() : null;
    }

    /** Whether the strategy of a {@code JsonNaming} changes a name. An unknown strategy is taken to change all. */
    static boolean renames(Annotation naming, String name) {
        if (!(attribute(naming, "value") instanceof Class<?> strategy)) {
            return false;
        }
        if (strategy.getSimpleName().matches("(Snake|Kebab|Lower|LowerDot)CaseStrategy")) {
            return name.chars().anyMatch(Character::isUpperCase);
        }
        return !strategy.getSimpleName().matches("(PropertyNaming|LowerCamelCase)Strategy");
    }

    static boolean isEnabled(AnnotatedElement member, String name) {
        return annotations(member).stream()
                .anyMatch(each -> jacksonName(each).equals(name)
                        && attribute(each, "value").equals(true));
    }

    static List<AccessibleObject> members(Class<?> type) {
        List<AccessibleObject> members = new ArrayList<>();
        for (Class<?> each : EventClasses.hierarchy(type)) {
            members.addAll(List.of(each.getDeclaredFields()));
            members.addAll(List.of(each.getDeclaredMethods()));
        }
        return members;
    }

    static List<Annotation> annotations(AnnotatedElement element) {
        return expand(List.of(element.getAnnotations()));
    }

    /** Adds what the application's own annotations bundle with {@code JacksonAnnotationsInside}. */
    static List<Annotation> expand(List<Annotation> annotations) {
        List<Annotation> all = new ArrayList<>(annotations);
        for (Annotation annotation : annotations) {
            List<Annotation> inside = List.of(annotation.annotationType().getAnnotations());
            if (inside.stream().anyMatch(each -> jacksonName(each).equals("JacksonAnnotationsInside"))) {
                all.addAll(inside);
            }
        }
        return all;
    }
}
