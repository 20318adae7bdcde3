package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the constructor or factory method to which JSON-B passes a payload's values. */
final class Creators {

    private static final String NAME_PARAMETERS = "mark each parameter @JsonbProperty(\"name\"), or compile the class"
            + " with -parameters (in Maven, maven.compiler.parameters=true)";

    static final String ADD_ONE =
            "Use a record (in Kotlin, @JvmRecord), or mark a public constructor @JsonbCreator and then "
                    + NAME_PARAMETERS + ".";
    static final String UNNAMED = "its creator's parameters have no names at run time. Either " + NAME_PARAMETERS + ".";

    private Creators() {}

    /** Yasson and Johnzon also accept {@code ConstructorProperties}, which Lombok can generate. */
    static Optional<Executable> of(Class<?> type) {
        return candidates(type)
                .filter(each -> each.isAnnotationPresent(JsonbCreator.class))
                .findFirst()
                .or(() -> candidates(type)
                        .filter(each -> !constructorProperties(each).isEmpty())
                        .findFirst());
    }

    static Stream<Executable> candidates(Class<?> type) {
        return Stream.concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()));
    }

    static boolean hasUnnamedParameter(Class<?> type) {
        return of(type).filter(creator -> IntStream.range(0, creator.getParameterCount())
                        .anyMatch(i -> parameterName(creator, i) == null))
                .isPresent();
    }

    /** The name in the source, or else in JSON; null if the class file has neither. */
    static @Nullable String parameterName(Executable creator, int index) {
        List<String> listed = constructorProperties(creator);
        if (!creator.isAnnotationPresent(JsonbCreator.class) && index < listed.size()) {
            return listed.get(index);
        }
        Parameter parameter = creator.getParameters()[index];
        if (parameter.isNamePresent()) {
            return parameter.getName();
        }
        JsonbProperty named = parameter.getAnnotation(JsonbProperty.class);
        return named == null || named.value().isEmpty() ? null : named.value();
    }

    /** Looks the annotation up by name, since a runtime may lack the module java.desktop. */
    private static List<String> constructorProperties(Executable constructor) {
        for (Annotation annotation : constructor.getAnnotations()) {
            if (annotation.annotationType().getName().equals("java.beans.ConstructorProperties")) {
                return MappingProblems.names(annotation);
            }
        }
        return List.of();
    }
}
