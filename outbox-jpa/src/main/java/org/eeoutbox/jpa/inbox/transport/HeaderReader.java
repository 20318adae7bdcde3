package org.eeoutbox.jpa.inbox.transport;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the headers of one transport. Implementations are stateless and registered in {@link EventAttributes}. */
public interface HeaderReader {

    /** Whether objects of this type carry the transport's headers. */
    boolean reads(Class<?> type);

    @Nullable
    Object header(Object carrier, String name);

    /** All headers as text, where the transport can list them. */
    default Map<String, String> headers(Object carrier) {
        Map<String, String> headers = new TreeMap<>();
        names(carrier)
                .forEach(name -> headers.compute(
                        String.valueOf(name), (key, none) -> EventAttributes.text(header(carrier, key))));
        return headers;
    }

    default Iterable<?> names(Object carrier) {
        return List.of();
    }

    default @Nullable Object contentType(Object carrier) {
        return header(carrier, "content-type");
    }

    /** The bytes that the broker has sent, where the connector's payload may differ from them. */
    default @Nullable Object body(Object carrier) {
        return null;
    }

    /**
     * Returns the structured-mode CloudEvent in a record or its metadata, if there is one. Throws if the event is
     * unreadable.
     */
    default Optional<StructuredEvent> structured(Object carrier) {
        return Optional.empty();
    }

    /** Prefixes of CloudEvents attributes, by priority. An application's own headers cannot use the first two. */
    default List<String> prefixes() {
        return List.of("ce_", "cloudEvents:", "cloudEvents_", "ce-");
    }

    /** What each of the transport's connectors can pass to an {@code @Incoming} method. */
    default List<Connector> connectors() {
        return List.of();
    }

    /** A connector, and the names of the types with headers that it passes as the payload or as metadata. */
    record Connector(String name, List<String> payloads, List<String> metadata) {}
}
