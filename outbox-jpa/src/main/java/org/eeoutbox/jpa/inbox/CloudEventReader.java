package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.jpa.inbox.Reflection.call;
import static org.eeoutbox.jpa.inbox.Reflection.is;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the attributes that a SmallRye connector has already parsed. */
@NullMarked
final class CloudEventReader implements HeaderReader {

    static final String METADATA = "io.smallrye.reactive.messaging.ce.CloudEventMetadata";

    @Override
    public boolean reads(Class<?> type) {
        return is(type, METADATA);
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        return switch (name) {
            case "id" -> call(carrier, "getId");
            case "source" -> call(carrier, "getSource");
            case "subject" -> call(carrier, "getSubject");
            case "type" -> call(carrier, "getType");
            case "time" -> call(carrier, "getTimeStamp");
            case "datacontenttype" -> call(carrier, "getDataContentType");
            default -> call(carrier, "getExtension", name);
        };
    }

    @Override
    public List<String> prefixes() {
        return List.of("");
    }
}
