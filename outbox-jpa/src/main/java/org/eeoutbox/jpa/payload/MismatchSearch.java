package org.eeoutbox.jpa.payload;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.bind.Jsonb;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.internal.payload.ValueMismatchException;

/**
 * After JSON-B has failed, reads a payload value by value to find the property that is to blame. The walk throws
 * {@link ValueMismatchException} for the first value that does not fit, and returns if none is found.
 */
final class MismatchSearch extends PayloadWalk {

    private final Jsonb jsonb;

    MismatchSearch(Jsonb jsonb) {
        this.jsonb = jsonb;
    }

    @Override
    void bean(JsonObject json, Class<?> owner) {
        if (ReadProblems.hasVariableComponent(owner)) {
            throw new FormatMismatchException("The payload cannot be read as " + owner.getName()
                    + ": JSON-B cannot read a record component whose type is a type variable. Declare the value's own"
                    + " type, or add outbox-jackson.");
        }
    }

    @Override
    void scalar(JsonValue json, Class<?> type, Place place) {
        try {
            jsonb.fromJson(json.toString(), type);
        } catch (RuntimeException e) {
            misfit(type, place);
        }
    }

    @Override
    void misfit(Class<?> expected, Place place) {
        throw new ValueMismatchException(place.owner(), place.property(), expected);
    }
}
