package org.eeoutbox.jpa.payload;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;

/**
 * The names that JSON-B uses in a payload. Unlike {@link Property}, it pairs a field only with the accessors of exactly its
 * name: a field {@code isPaid} and its annotations have nothing to do with {@code isPaid()} and {@code setPaid}.
 */
final class JsonbNames {

    private JsonbNames() {}

    /** Returns the names whose values reach an instance of the class. */
    static Set<String> read(Class<?> type) {
        Set<String> names = new HashSet<>();
        for (ReadProperty property : ReadProperty.of(type)) {
            if (property.type == null || property.isTransient()) {
                continue;
            }
            Field field = property.field;
            if (property.isParameter || type.isRecord()) {
                names.add(property.jsonName());
            } else if (property.setter != null
                    || (field != null && (Modifier.isPublic(field.getModifiers()) || Mutators.isBehindGetter(field)))) {
                names.add(Mutators.jsonName(property.setter, Mutators.jsonName(field, property.name)));
            }
        }
        return names;
    }

    /** Returns the name under which a visible property is written. */
    static String written(Property property) {
        String name = Mutators.beanName(property);
        return name.equals(property.name) ? Mutators.writtenName(property) : Mutators.jsonName(property.getter, name);
    }
}
