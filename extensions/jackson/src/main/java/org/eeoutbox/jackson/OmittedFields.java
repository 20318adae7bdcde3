package org.eeoutbox.jackson;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the fields that are evidently part of an event but not among the properties that Jackson writes: those with an
 * accessor such as {@code id()}, and all fields of a class without properties.
 */
final class OmittedFields {

    private OmittedFields() {}

    /** A message with the fields and the fix. */
    static Optional<String> of(JavaType type, SerializationConfig config) {
        BeanDescription bean = config.introspect(type);
        AnnotatedClass owner = bean.getClassInfo();
        // A subclass may add the getters that an abstract class lacks. The annotations select properties on purpose.
        if (type.isAbstract()
                || owner.hasAnnotation(JsonIncludeProperties.class)
                || owner.hasAnnotation(JsonAutoDetect.class)) {
            return Optional.empty();
        }
        Set<String> covered = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (BeanPropertyDefinition property : bean.findProperties()) {
            if (property.couldSerialize()) {
                covered.add(property.getInternalName());
                covered.add(property.getAccessor().getName());
            }
        }
        boolean empty = covered.isEmpty() && bean.findAnyGetter() == null;
        covered.addAll(
                config.getDefaultPropertyIgnorals(type.getRawClass(), owner).getIgnored());
        List<String> omitted = new ArrayList<>();
        for (AnnotatedField field : owner.fields()) {
            Optional<AnnotatedMethod> accessor = FluentAccessors.of(field, owner);
            if ((empty || accessor.isPresent())
                    && !covered.contains(field.getName())
                    && !field.isTransient()
                    && !isDecided(field, config)
                    && accessor.filter(method -> isDecided(method, config)).isEmpty()) {
                omitted.add(field.getName());
            }
        }
        return omitted.isEmpty()
                ? Optional.empty()
                : Optional.of("Jackson omits the fields " + omitted + " of "
                        + type.getRawClass().getName()
                        + " from the payload. Mark each @JsonProperty, or @JsonIgnore to omit it on purpose.");
    }

    /** Whether the application has told Jackson what to do with it. */
    private static boolean isDecided(AnnotatedMember member, SerializationConfig config) {
        return config.getAnnotationIntrospector().hasIgnoreMarker(member)
                || Stream.of(member.getAnnotated().getAnnotations())
                        .anyMatch(each -> each.annotationType().isAnnotationPresent(JacksonAnnotation.class));
    }
}
