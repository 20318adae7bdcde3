package org.eeoutbox.jpa.payload;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;

/** Where JSON-B needs help or a check to read a type and its parts. Not changed after its construction. */
final class ReadPlan {

    /** The JSON names of properties that JSON-B may skip silently, each with its class. */
    final Map<String, Class<?>> doubtful = new HashMap<>();

    /** Whether it includes a record that JSON-B cannot create by itself. */
    boolean ambiguousRecord;

    ReadPlan(Type type) {
        Parts.of(type, Parts.Direction.READING).stream()
                .map(Parts.Part::raw)
                .filter(part -> !Shape.isLibrary(part) && !part.isEnum())
                .distinct()
                .map(JsonbClass::new)
                .forEach(part -> {
                    ambiguousRecord |=
                            part.type.isRecord() && part.creator == null && !CanonicalRecords.isEvident(part.type);
                    part.doubtful(part.declared).forEach(name -> doubtful.putIfAbsent(name, part.type));
                });
    }
}
