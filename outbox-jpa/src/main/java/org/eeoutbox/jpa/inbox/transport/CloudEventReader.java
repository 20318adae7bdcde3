package org.eeoutbox.jpa.inbox.transport;

import static org.eeoutbox.internal.reflect.Reflection.is;
import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the attributes that a SmallRye connector has already parsed. */
public final class CloudEventReader implements HeaderReader {

    public static final String METADATA = "io.smallrye.reactive.messaging.ce.CloudEventMetadata";

    @Override
    public boolean reads(Class<?> type) {
        return is(type, METADATA);
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        return switch (name) {
            case "id" -> tryCall(carrier, "getId");
            case "source" -> tryCall(carrier, "getSource");
            case "subject" -> tryCall(carrier, "getSubject");
            case "type" -> tryCall(carrier, "getType");
            case "time" -> tryCall(carrier, "getTimeStamp");
            case "datacontenttype" -> tryCall(carrier, "getDataContentType");
            default -> tryCall(carrier, "getExtension", name);
        };
    }

    @Override
    public List<String> prefixes() {
        return List.of("");
    }
}
