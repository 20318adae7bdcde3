package org.eeoutbox.console;

import jakarta.json.JsonValue;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.internal.consumer.ParkingChannel;

/**
 * An event's headers as the editor's two fields, each a JSON object.
 *
 * @param headers those of the producer
 * @param metadata those that parking has added; an empty text if the event is not parked, or its headers are damaged
 */
record HeaderFields(String headers, String metadata) {

    static HeaderFields split(String all, boolean parked) {
        if (!parked) {
            return new HeaderFields(all, "");
        }
        Map<String, String> headers;
        try {
            headers = parse("headers", all);
        } catch (HttpError damaged) {
            return new HeaderFields(all, "");
        }
        Map<String, String> metadata = new TreeMap<>(headers);
        headers.keySet().removeIf(ParkingChannel::isMetadata);
        metadata.keySet().removeAll(headers.keySet());
        return new HeaderFields(ConsoleJson.write(headers), ConsoleJson.write(metadata));
    }

    boolean hasMetadata() {
        return !parse("metadata", metadata).isEmpty();
    }

    String joined() {
        Map<String, String> all = parse("metadata", metadata);
        all.putAll(parse("headers", headers));
        return ConsoleJson.write(all);
    }

    static Map<String, String> parse(String field, String json) {
        Map<String, JsonValue> members = ConsoleJson.members("'" + field + "'", json.isBlank() ? "{}" : json);
        Map<String, String> parsed = new TreeMap<>();
        members.forEach((name, value) -> parsed.put(name, ConsoleJson.unquoted(value)));
        return parsed;
    }
}
