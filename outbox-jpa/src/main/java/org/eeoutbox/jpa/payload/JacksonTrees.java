package org.eeoutbox.jpa.payload;

import jakarta.json.bind.JsonbConfig;
import java.util.Optional;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/** Recognizes Jackson's {@code JsonNode}, of which JSON-B alone writes only flags such as {@code "array":false}. Works without Jackson. */
final class JacksonTrees {

    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.JsonNode";
    private static final String JACKSON_3 = "tools.jackson.databind.JsonNode";
    private static final @Nullable Class<?> NODE = findNode();

    private JacksonTrees() {}

    private static @Nullable Class<?> findNode() {
        ClassLoader loader = JacksonTrees.class.getClassLoader();
        // A server may show only one of the two jars that the adapter needs.
        return Types.find("com.fasterxml.jackson.core.JsonProcessingException", loader)
                .flatMap(core -> Types.find(JACKSON_2, loader))
                .orElse(null);
    }

    static boolean isPresent() {
        return NODE != null;
    }

    /** Adds the {@link JsonNodeAdapter} if the outbox sees Jackson. */
    static JsonbConfig addTo(JsonbConfig config) {
        return isPresent() ? JsonNodeAdapter.addTo(config) : config;
    }

    /** Whether that adapter writes and reads the class. */
    static boolean isAdapted(Class<?> type) {
        return NODE != null && NODE.isAssignableFrom(type);
    }

    /** The cause and the fix, if the class is a node that is not adapted. */
    static Optional<String> problem(Class<?> type) {
        for (Class<?> each = type; each != null && !isAdapted(each); each = each.getSuperclass()) {
            if (each.getName().equals(JACKSON_2)) {
                return Optional.of(
                        "JSON-B omits the content of a " + JACKSON_2 + " from the payload, since the outbox does"
                                + " not see that copy of Jackson. Package jackson-databind only beside the outbox's jars, or add"
                                + " outbox-jackson there.");
            }
            if (each.getName().equals(JACKSON_3)) {
                return Optional.of(
                        "JSON-B omits the content of a " + JACKSON_3 + " from the payload, and outbox-jackson"
                                + " supports only Jackson 2. Use Jackson 2's JsonNode or a jakarta.json.JsonObject, or add a"
                                + " @JsonbTypeAdapter.");
            }
        }
        return Optional.empty();
    }
}
