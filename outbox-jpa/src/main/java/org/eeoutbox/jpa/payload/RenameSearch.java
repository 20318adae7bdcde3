package org.eeoutbox.jpa.payload;

import jakarta.json.JsonObject;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.internal.payload.UnmatchedProperties;
import org.eeoutbox.internal.reflect.EventClasses;

/** Finds the properties that a payload's objects lack, and those that JSON-B has ignored. */
public final class RenameSearch extends PayloadWalk {

    private record Visit(Class<?> owner, Set<String> names) {}

    private final Set<Visit> visited = new HashSet<>();
    private final List<UnmatchedProperties> found = new ArrayList<>();

    private RenameSearch() {}

    /** The keys of a map are never taken for properties. */
    public static List<UnmatchedProperties> run(String payload, Type type) {
        RenameSearch search = new RenameSearch();
        search.walk(payload, type);
        return search.found;
    }

    @Override
    void bean(JsonObject json, Class<?> owner) {
        if (!visited.add(new Visit(owner, json.keySet()))) {
            return;
        }
        Set<String> missing = new TreeSet<>();
        Set<String> unknown = new TreeSet<>(json.keySet());
        for (Property property : Property.of(owner)) {
            String name = Mutators.writtenName(property);
            unknown.remove(name);
            // A record's getter without a field is computed.
            if (!json.containsKey(name)
                    && !property.isTransient()
                    && (property.field != null || !owner.isRecord())
                    && Mutators.isRead(owner, property)) {
                missing.add(name);
            }
        }
        unknown.removeAll(Mutators.acceptedNames(owner));
        unknown.removeAll(typeKeys(owner));
        found.add(new UnmatchedProperties(owner, List.copyOf(missing), List.copyOf(unknown)));
    }

    private static List<String> typeKeys(Class<?> owner) {
        return EventClasses.hierarchy(owner).stream()
                .filter(type -> type.isAnnotationPresent(JsonbTypeInfo.class))
                .map(type -> type.getAnnotation(JsonbTypeInfo.class).key())
                .map(key -> key.isEmpty() ? JsonbTypeInfo.DEFAULT_KEY_NAME : key)
                .toList();
    }
}
