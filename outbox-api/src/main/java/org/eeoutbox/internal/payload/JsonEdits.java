package org.eeoutbox.internal.payload;

import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Changes to a payload, each at the {@linkplain JsonTokens#position position} of a token. */
final class JsonEdits {
    private final Map<Integer, String> texts = new HashMap<>();
    private final Map<Integer, List<String>> nulls = new HashMap<>();

    /** Replaces a string or a key. */
    void replace(int position, String text) {
        texts.put(position, text);
    }

    /** Adds a property before the end of an object. */
    void addNull(int position, String name) {
        nulls.computeIfAbsent(position, any -> new ArrayList<>()).add(name);
    }

    String applyTo(String json) {
        if (texts.isEmpty() && nulls.isEmpty()) {
            return json;
        }
        StringWriter copy = new StringWriter(json.length());
        try (JsonTokens tokens = new JsonTokens(json);
                JsonGenerator out = JsonProviders.jsonp().createGenerator(copy)) {
            int depth = 0;
            do {
                Event event = tokens.next();
                depth += JsonTokens.nesting(event);
                write(event, tokens, out);
            } while (depth > 0);
        }
        return copy.toString();
    }

    private void write(Event event, JsonTokens tokens, JsonGenerator out) {
        switch (event) {
            case START_OBJECT -> out.writeStartObject();
            case START_ARRAY -> out.writeStartArray();
            case KEY_NAME -> out.writeKey(texts.getOrDefault(tokens.position(), tokens.text()));
            case VALUE_STRING -> out.write(texts.getOrDefault(tokens.position(), tokens.text()));
            case VALUE_NUMBER -> out.write(new BigDecimal(tokens.text()));
            case VALUE_TRUE, VALUE_FALSE -> out.write(event == Event.VALUE_TRUE);
            case VALUE_NULL -> out.writeNull();
            case END_OBJECT, END_ARRAY -> {
                nulls.getOrDefault(tokens.position(), List.of()).forEach(out::writeNull);
                out.writeEnd();
            }
        }
    }
}
