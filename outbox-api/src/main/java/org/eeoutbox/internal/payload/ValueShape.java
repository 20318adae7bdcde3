package org.eeoutbox.internal.payload;

import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a JSON library makes of the value at one place in a payload. Thread-safe. */
public sealed interface ValueShape
        permits ValueShape.Any,
                ValueShape.Scalar,
                ValueShape.Elements,
                ValueShape.Entries,
                ValueShape.Choice,
                BeanShape {

    /** The shape of what is read as it is, or by the application's own code. */
    ValueShape ANY = new Any();

    /** See {@link #ANY}. */
    record Any() implements ValueShape {}

    /**
     * A number, a text, a time or a constant.
     *
     * @param type its declared class
     * @param exact false for a token that the library would silently turn into another value
     * @param formatted whether its property has a format of its own
     */
    record Scalar(Class<?> type, Predicate<JsonToken> exact, boolean formatted) implements ValueShape {}

    /**
     * An array or a collection.
     *
     * @param type its declared class
     * @param element the shape of each element
     */
    record Elements(Class<?> type, ValueShape element) implements ValueShape {}

    /**
     * A map. JSON-B writes one whose keys are objects as an array of objects with a {@code key} and a {@code value}.
     *
     * @param key the shape of each key
     * @param value the shape of each value
     */
    record Entries(ValueShape key, ValueShape value) implements ValueShape {}

    /**
     * An object that names its class.
     *
     * @param type its declared class
     * @param key the property that has the name
     * @param unnamed the shape without that property
     * @param named gives the shape for a name, or null if no subclass has it
     */
    record Choice(Class<?> type, String key, ValueShape unnamed, Function<String, @Nullable ValueShape> named)
            implements ValueShape {}
}
