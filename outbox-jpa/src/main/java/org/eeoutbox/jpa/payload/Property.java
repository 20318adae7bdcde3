package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNull;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members of a {@link JsonbClass} that concern one value, and the names that JSON-B gives it.
 *
 * <p>The field {@code isPaid} evidently holds the value of {@code isPaid()}, so both are one property. JSON-B pairs them only if their
 * names match exactly (JSON-B 3.0, section 3.7.1). It calls that property {@code paid}, and ignores the field's annotations.
 */
final class Property {

    /** The name in the source. */
    final String name;

    /** Those of the field and the getter. */
    final List<Annotation> annotations = new ArrayList<>();

    /** Those of the setter and the creator's parameter. */
    final List<Annotation> inputAnnotations = new ArrayList<>();

    @Nullable
    Field field;

    @Nullable
    Method getter;

    @Nullable
    Method setter;

    @Nullable
    Parameter parameter;

    /** The type as which JSON-B reads the value; null if it cannot set it. */
    @Nullable
    Type readType;

    Property(String name) {
        this.name = name;
    }

    /** As in JavaBeans, {@code getURL} gives {@code URL}. */
    static String beanName(Method accessor) {
        String name = accessor.getName().replaceFirst("get|is|set", "");
        return name.matches("|\\p{Lu}{2}.*") ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    /** JSON-B's name for it, unless an annotation gives another. */
    String beanName() {
        return getter == null || getter.getDeclaringClass().isRecord() ? name : beanName(getter);
    }

    /** The field, if JSON-B pairs it with the accessors. */
    @Nullable
    Field pairedField() {
        return beanName().equals(name) ? field : null;
    }

    String writtenName() {
        return renamed(beanName(), pairedAnnotations());
    }

    /** The name by which JSON-B fills the creator's parameter, or a record's component. */
    String parameterName() {
        return renamed(name, readAnnotations());
    }

    /** The name by which JSON-B calls the setter, or sets the field. */
    String setterName() {
        String bean = setter == null ? beanName() : beanName(setter);
        return renamed(
                bean,
                Stream.of(bean.equals(name) ? field : null, setter)
                        .flatMap(Stream::ofNullable)
                        .flatMap(member -> Stream.of(member.getAnnotations()))
                        .toList());
    }

    /** The name by which JSON-B sets a public field that it does not pair with the accessors; null if there is no such field. */
    @Nullable
    String unpairedName() {
        return field != null
                        && pairedField() == null
                        && Modifier.isPublic(field.getModifiers())
                        && !isFinal()
                        && !isTransient()
                ? renamed(name, List.of(field.getAnnotations()))
                : null;
    }

    private static String renamed(String name, List<Annotation> annotations) {
        String result = name;
        for (Annotation annotation : annotations) {
            if (annotation instanceof JsonbProperty named && !named.value().isEmpty()) {
                result = named.value();
            }
        }
        return result;
    }

    private List<Annotation> pairedAnnotations() {
        return getter == null || field == null || pairedField() != null
                ? annotations
                : List.of(getter.getAnnotations());
    }

    /** The annotations that JSON-B considers when it reads the value. */
    List<Annotation> readAnnotations() {
        return Stream.concat(pairedAnnotations().stream(), inputAnnotations.stream())
                .toList();
    }

    boolean has(Class<? extends Annotation> annotation) {
        return annotations.stream().anyMatch(annotation::isInstance);
    }

    boolean isReadWith(Class<? extends Annotation> annotation) {
        return readAnnotations().stream().anyMatch(annotation::isInstance);
    }

    /** Whether the application has asked JSON-B to omit it. */
    boolean isTransient() {
        return has(JsonbTransient.class) || (field != null && Modifier.isTransient(field.getModifiers()));
    }

    boolean isFinal() {
        return field != null && Modifier.isFinal(field.getModifiers());
    }

    /** The declared type of the value that is written. */
    Type type() {
        return getter != null
                ? getter.getGenericReturnType()
                : requireNonNull(field).getGenericType();
    }

    /** Whether the default serializer can read it. */
    boolean isVisible() {
        return getter != null
                || (field != null
                        && (Modifier.isPublic(field.getModifiers())
                                || field.getDeclaringClass().isRecord()));
    }

    boolean isWritten() {
        return isVisible() && !isTransient();
    }

    /** Whether a payload's value reaches an instance. */
    boolean isRead() {
        return readType != null && !isReadWith(JsonbTransient.class) && !(pairedField() != null && isTransient());
    }

    /** Whether JSON-B may set the field because it writes it. Other private fields are never published, so no payload may set them. */
    boolean isBehindGetter() {
        Field paired = pairedField();
        return paired != null && getter != null && !isTransient() && paired.trySetAccessible();
    }
}
