package org.eeoutbox.jackson;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Treats {@code id()} as the getter of a field {@code id}, in a class of which Jackson would otherwise write nothing. A
 * class that has any other property keeps its payload, which is a contract with its consumers.
 */
final class FluentAccessors extends DefaultAccessorNamingStrategy.Provider {

    private static final long serialVersionUID = 1L;
    private static final AccessorNamingStrategy.Provider STANDARD = new DefaultAccessorNamingStrategy.Provider();

    /** A field of such a name caches the method's result, and is no part of the event. */
    private static final Set<String> CACHES = Set.of("hashCode", "toString");

    /** The public method that has a field's name and no parameters. */
    static Optional<AnnotatedMethod> of(AnnotatedField field, AnnotatedClass owner) {
        return Optional.ofNullable(owner.findMethod(field.getName(), new Class<?>[0]))
                .filter(method -> method.isPublic() && method.getRawReturnType() != void.class)
                .filter(method -> !CACHES.contains(method.getName()));
    }

    @Override
    public AccessorNamingStrategy forPOJO(MapperConfig<?> config, AnnotatedClass type) {
        Set<String> names = new HashSet<>();
        for (AnnotatedField field : type.fields()) {
            if (!field.isTransient() && !field.getDeclaringClass().getName().startsWith("java.")) {
                // The search for sensitive content follows the field, so the accessor must not turn it into another
                // type.
                of(field, type)
                        .filter(accessor -> accessor.getRawReturnType().isAssignableFrom(field.getRawType())
                                || accessor.getRawReturnType() == Optional.class)
                        .ifPresent(accessor -> names.add(accessor.getName()));
            }
        }
        return names.isEmpty() || hasContent(config, type)
                ? super.forPOJO(config, type)
                : new Naming(config, type, names);
    }

    private static boolean hasContent(MapperConfig<?> config, AnnotatedClass type) {
        // Jackson writes these as an array or a string, but only as long as they have no property.
        if (Stream.of(Iterable.class, Iterator.class, CharSequence.class, Enum.class)
                .anyMatch(other -> other.isAssignableFrom(type.getRawType()))) {
            return true;
        }
        BeanDescription standard = config instanceof SerializationConfig writing
                ? writing.with(STANDARD).introspect(type.getType())
                : ((DeserializationConfig) config).with(STANDARD).introspect(type.getType());
        return standard.findJsonValueAccessor() != null
                || standard.findAnyGetter() != null
                || standard.findProperties().stream().anyMatch(BeanPropertyDefinition::couldSerialize);
    }

    private static final class Naming extends DefaultAccessorNamingStrategy {

        private final Set<String> accessors;

        Naming(MapperConfig<?> config, AnnotatedClass type, Set<String> accessors) {
            super(config, type, "set", "get", "is", null);
            this.accessors = accessors;
        }

        @Override
        public @Nullable String findNameForRegularGetter(AnnotatedMethod method, String name) {
            return accessors.contains(name) ? name : super.findNameForRegularGetter(method, name);
        }
    }
}
