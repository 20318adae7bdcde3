package org.eeoutbox.internal.payload;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A JSON object that lacks properties of its class and has others, as after a rename. Either alone is ordinary.
 *
 * @param owner the consumer's class, or one of its parts
 * @param missing the JSON names of the class that the object lacks
 * @param unknown the object's names that the class lacks; they are the producer's text
 */
public record UnmatchedProperties(Class<?> owner, List<String> missing, List<String> unknown) {

    /**
     * Applies the rule.
     *
     * @param owner the class that an object was read as
     * @param missing the names that only the class has
     * @param unknown the names that only the object has
     * @return empty unless there are both
     */
    public static Optional<UnmatchedProperties> of(
            Class<?> owner, Collection<String> missing, Collection<String> unknown) {
        return missing.isEmpty() || unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(new UnmatchedProperties(owner, List.copyOf(missing), List.copyOf(unknown)));
    }
}
