package org.eeoutbox.jpa.payload;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;

/**
 * The names that JSON-B uses in a payload. Unlike {@link Property}, it pairs a field only with the accessors of exactly its
 * name: a field {@code isPaid} and its annotations have nothing to do with {@code isPaid()} and {@code setPaid}.
 */
final class JsonbNames {

    private JsonbNames() {}

    /** Returns the properties whose values reach an instance of the class, by their names in JSON. */
    static Map<String, ReadProperty> read(Class<?> type) {
        Map<String, ReadProperty> names = new HashMap<>();
        boolean ownVisibility = ReadProperty.hasOwnVisibility(type);
        for (ReadProperty property : ReadProperty.of(type)) {
            if (property.type == null || property.isTransient()) {
                continue;
            }
            Field field = property.field;
            if (property.isParameter || type.isRecord()) {
                names.put(property.jsonName(), property);
            } else if (property.setter != null
                    || ownVisibility
                    || (field != null && (Modifier.isPublic(field.getModifiers()) || Mutators.isBehindGetter(field)))) {
                names.putIfAbsent(
                        Mutators.jsonName(property.setter, Mutators.jsonName(field, property.name)), property);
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
