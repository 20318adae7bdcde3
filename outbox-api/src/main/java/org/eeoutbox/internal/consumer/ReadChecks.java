package org.eeoutbox.internal.consumer;

import java.lang.reflect.Type;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.Mistake;
import org.jspecify.annotations.NullMarked;

/** Finds what JSON-B would get wrong about the class that a consumer takes. Thread-safe. */
@NullMarked
public interface ReadChecks {

    /**
     * Finds what keeps JSON-B from reading a class correctly.
     *
     * @param type the consumer's class
     * @param writtenByJsonb whether JSON-B writes the payloads from the same class, and so ignores Jackson's annotations too
     * @return one message for each faulty part, with the fix
     */
    default List<String> readProblems(Type type, boolean writtenByJsonb) {
        return List.of();
    }

    /**
     * Finds where JSON-B reads another producer's payload differently from Jackson, beyond {@link #readProblems}.
     *
     * @param type the consumer's class
     * @param config the application's configuration, which may accept a class as it is
     * @return one mistake for each faulty part
     */
    default List<Mistake> readMistakes(Type type, Config config) {
        return List.of();
    }

    /**
     * Finds what JSON-B reads correctly only on some nodes.
     *
     * @param type the consumer's class
     * @return one message for each such property, with the fix
     */
    default List<String> readWarnings(Type type) {
        return List.of();
    }
}
