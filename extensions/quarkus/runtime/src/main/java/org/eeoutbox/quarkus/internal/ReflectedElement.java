package org.eeoutbox.quarkus.internal;

import jakarta.enterprise.inject.spi.Annotated;
import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/** The type and the annotations of a {@link ReflectedType}, or of one of its parts. Immutable. */
abstract class ReflectedElement implements Annotated {

    private final Type type;
    private final Set<Annotation> annotations;

    ReflectedElement(Type type, Annotation[] annotations) {
        this.type = type;
        this.annotations = Set.copyOf(List.of(annotations));
    }

    @Override
    public Type getBaseType() {
        return type;
    }

    @Override
    public Set<Type> getTypeClosure() {
        throw new UnsupportedOperationException("The outbox's discovery reads only the base type.");
    }

    @Override
    public Set<Annotation> getAnnotations() {
        return annotations;
    }

    @Override
    public <T extends Annotation> @Nullable T getAnnotation(Class<T> kind) {
        return annotations.stream()
                .filter(each -> each.annotationType() == kind)
                .map(kind::cast)
                .findFirst()
                .orElse(null);
    }

    /** Includes repeated ones. */
    @Override
    public <T extends Annotation> Set<T> getAnnotations(Class<T> kind) {
        Repeatable repeatable = kind.getAnnotation(Repeatable.class);
        Annotation container = repeatable == null ? null : getAnnotation(repeatable.value());
        return (container == null
                        ? Stream.ofNullable(getAnnotation(kind))
                        : contentOf(container).map(kind::cast))
                .collect(Collectors.toSet());
    }

    private static Stream<Object> contentOf(Annotation container) {
        return Stream.of((Object[]) Reflection.member(container, "value"));
    }

    @Override
    public boolean isAnnotationPresent(Class<? extends Annotation> kind) {
        return getAnnotation(kind) != null;
    }
}
