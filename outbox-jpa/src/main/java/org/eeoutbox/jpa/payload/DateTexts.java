package org.eeoutbox.jpa.payload;

import java.util.Date;
import org.eeoutbox.internal.payload.BeanProperty;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.internal.payload.JsonToken;
import org.eeoutbox.internal.payload.ShapeWalk;
import org.eeoutbox.internal.payload.ValueShape;

/**
 * Removes the {@code [UTC]} that JSON-B appends to a {@link Date}, and that no parser of RFC 3339 takes. A serializer cannot
 * do that, since JSON-B would prefer it to a property's own format.
 */
final class DateTexts extends ShapeWalk {
    private static final String ZONE = "[UTC]";

    private DateTexts(String json) {
        super(json, any -> true);
    }

    static String inRfc3339(String json, Class<?> type, JsonbShapes shapes) {
        if (!json.contains("Z" + ZONE + '"')) {
            return json;
        }
        try {
            DateTexts walk = new DateTexts(json);
            return walk.walk(type, shapes.of(type)) ? walk.edited() : json;
        } catch (FormatMismatchException beyondLimits) {
            return json;
        }
    }

    @Override
    protected void scalar(JsonToken token, ValueShape.Scalar shape, BeanProperty place) {
        String text = token.text();
        if (Date.class.isAssignableFrom(shape.type()) && !shape.formatted() && text.endsWith("Z" + ZONE)) {
            replace(text.substring(0, text.length() - ZONE.length()));
        }
    }
}
