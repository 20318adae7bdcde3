package org.eeoutbox.testing.junit;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the fields that no sample has a value for. No payload shows them, so nobody would notice if they were renamed. */
final class UnsetFields {

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> unset = new TreeSet<>();
    private final Set<String> set = new HashSet<>();
    private final Set<Enum<?>> constants = new LinkedHashSet<>();
    private final Set<Object> keys = new LinkedHashSet<>();

    private UnsetFields() {}

    static Set<String> of(List<Object> samples) {
        UnsetFields search = new UnsetFields();
        samples.forEach(search::visit);
        search.unset.removeAll(search.set);
        return search.unset;
    }

    /** Searches one sample, for the enum constants and map keys that it has. */
    static UnsetFields in(Object sample) {
        UnsetFields search = new UnsetFields();
        search.visit(sample);
        return search;
    }

    Set<Enum<?>> constants() {
        return constants;
    }

    Set<Object> keys() {
        return keys;
    }

    /** Returns whether there is a value. */
    private boolean visit(@Nullable Object value) {
        if (value == null) {
            return false;
        } else if (value instanceof Optional<?> optional) {
            return visit(optional.orElse(null));
        } else if (value instanceof Map<?, ?> map) {
            map.keySet().stream().filter(Objects::nonNull).forEach(keys::add);
            return visit(map.values());
        } else if (value instanceof Object[] array) {
            Stream.of(array).forEach(this::visit);
            return array.length > 0;
        } else if (value instanceof Collection<?> elements) {
            return visit(elements.toArray());
        }
        if (value instanceof Enum<?> constant) {
            constants.add(constant);
        } else if (visited.add(value)) {
            for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
                Stream.of(type.getDeclaredFields())
                        .filter(UnsetFields::isContent)
                        .forEach(field -> visit(field, value));
            }
        }
        return true;
    }

    private void visit(Field field, Object owner) {
        try {
            (visit(field.get(owner)) ? set : unset)
                    .add(field.getDeclaringClass().getSimpleName() + "." + field.getName());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible.", e);
        }
    }

    private static boolean isContent(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.isSynthetic()
                && !field.getDeclaringClass().getName().matches("(java|jakarta|org\\.eclipse\\.parsson)\\..*")
                && Stream.of(field.getAnnotations())
                        .noneMatch(each -> each.annotationType().getSimpleName().matches("JsonbTransient|JsonIgnore"))
                && field.trySetAccessible();
    }
}
