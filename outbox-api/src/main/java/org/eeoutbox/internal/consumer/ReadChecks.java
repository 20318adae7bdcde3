package org.eeoutbox.internal.consumer;

import java.lang.reflect.Type;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;

/** Finds what JSON-B would get wrong about the class that a consumer takes. Thread-safe. */
@NullMarked
public interface ReadChecks {

    /**
     * Finds what keeps JSON-B from reading a class correctly.
     *
     * @param type the consumer's class
     * @param writtenByJsonb whether JSON-B writes the payloads from the same class, and so ignores Jackson's annotations too
     * @param config the application's configuration, which may accept a class with such annotations
     * @return one message for each faulty part, with the fix
     */
    default List<String> readProblems(Type type, boolean writtenByJsonb, Config config) {
        return List.of();
    }
}
