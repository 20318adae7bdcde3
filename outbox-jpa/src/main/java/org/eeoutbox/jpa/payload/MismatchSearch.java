package org.eeoutbox.jpa.payload;

import jakarta.json.bind.Jsonb;
import org.eeoutbox.internal.payload.BeanProperty;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.JsonToken;
import org.eeoutbox.internal.payload.ShapeWalk;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.eeoutbox.internal.payload.ValueShape.Scalar;

/**
 * After JSON-B has failed, reads a payload value by value to find the property that is to blame. The walk throws
 * {@link ValueMismatchException} for the first value that does not fit, and returns if none is found.
 */
final class MismatchSearch extends ShapeWalk {
    private final Jsonb jsonb;

    MismatchSearch(String json, Jsonb jsonb) {
        super(json, BeanProperty::isRead);
        this.jsonb = jsonb;
    }

    @Override
    protected void scalar(JsonToken token, Scalar shape, BeanProperty place) {
        if (shape.formatted()) {
            return;
        }
        String json =
                switch (token.kind()) {
                    case VALUE_STRING ->
                        JsonProviders.jsonp().createValue(token.text()).toString();
                    case START_OBJECT -> "{}";
                    case START_ARRAY -> "[]";
                    case VALUE_NULL -> shape.type().isPrimitive() ? "{}" : "null";
                    default -> token.text();
                };
        // The content of an object is not at hand.
        if (json.equals("{}") && JdkValues.reads(shape.type())) {
            return;
        }
        try {
            jsonb.fromJson(json, shape.type());
        } catch (RuntimeException e) {
            misfit(shape.type(), place);
        }
    }

    @Override
    protected void misfit(Class<?> expected, BeanProperty place) {
        // For a payload that is no object at all, the advice on classes and formats is the better one.
        if (!place.name().isEmpty()) {
            throw new ValueMismatchException(place.owner(), place.name(), expected);
        }
    }
}
