package org.eeoutbox.jpa.payload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the fields that JSON-B writes and restores under another name. A getter without a field, whose value a creator
 * or a setter takes back, keeps that value in one of the fields without a getter. Reflection cannot tell in which, so
 * they are paired by name, then by type, and a creator's last by elimination.
 */
@NullMarked
final class RenamedFields {

    private final List<Property> fields = new ArrayList<>();
    private final List<Property> getters = new ArrayList<>();
    private final List<Property> paired = new ArrayList<>();

    private RenamedFields() {}

    static List<Property> of(Class<?> type, Collection<Property> properties) {
        JsonbClass model = new JsonbClass(type);
        RenamedFields search = new RenamedFields();
        for (Property property : properties) {
            if (property.isTransient()) {
                continue;
            }
            if (!property.isVisible()) {
                search.fields.add(property);
            } else if (property.field == null && model.restores(property)) {
                search.getters.add(property);
            }
        }
        search.pair((field, getter) -> field.name.equalsIgnoreCase(getter.name)
                || field.name.equalsIgnoreCase(getter.writtenName())
                || model.parameterFor(getter)
                        .filter(each -> each.getName().equals(field.name))
                        .isPresent());
        search.pair((field, getter) -> field.type().equals(getter.type()));
        search.pair((_, getter) -> model.parameterFor(getter).isPresent());
        return search.paired;
    }

    /** Leaves fields unpaired if they outnumber the getters that fit them. */
    private void pair(BiPredicate<Property, Property> fits) {
        for (Property field : List.copyOf(fields)) {
            List<Property> candidates =
                    getters.stream().filter(getter -> fits.test(field, getter)).toList();
            long rivals = fields.stream()
                    .filter(other -> candidates.stream().anyMatch(getter -> fits.test(other, getter)))
                    .count();
            if (!candidates.isEmpty() && rivals <= candidates.size()) {
                fields.remove(field);
                getters.remove(candidates.get(0));
                paired.add(field);
            }
        }
    }
}
