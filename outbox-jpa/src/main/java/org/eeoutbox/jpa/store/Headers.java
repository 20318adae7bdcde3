package org.eeoutbox.jpa.store;

import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.jpa.jdbc.Sql;

/** The headers of an event as one column: a JSON object of strings, or nothing. */
public final class Headers {

    private Headers() {}

    /**
     * Writes headers.
     *
     * @param headers by name; may be empty
     * @return a JSON object; {@code null} if there are none
     */
    public static String toColumn(Map<String, String> headers) {
        if (headers.isEmpty()) {
            return null;
        }
        JsonObjectBuilder json = JsonProviders.jsonp().createObjectBuilder();
        headers.forEach(json::add);
        return json.build().toString();
    }

    /** The same for one database. The characters that it lacks become JSON's escapes, so that every header is read back whole. */
    public static String toColumn(Sql sql, Map<String, String> headers) throws SQLException {
        String json = toColumn(headers);
        return json == null ? null : escape(json, Texts.lacking(sql, json));
    }

    /** The same for the application's transaction, given which characters its connection would replace. */
    public static String toColumn(Map<String, String> headers, UnaryOperator<Set<Integer>> replaced) {
        String json = toColumn(headers);
        Set<Integer> others = json == null ? Set.of() : Texts.beyondAscii(json);
        return others.isEmpty() ? json : escape(json, replaced.apply(others));
    }

    private static String escape(String json, Set<Integer> lacking) {
        if (lacking.isEmpty()) {
            return json;
        }
        StringBuilder escaped = new StringBuilder();
        for (int character : json.codePoints().toArray()) {
            for (char unit : Character.toChars(character)) {
                escaped.append(
                        lacking.contains(character) ? "\\u" + HexFormat.of().toHexDigits(unit) : unit);
            }
        }
        return escaped.toString();
    }

    /** A pattern for {@code LIKE ? ESCAPE '!'} that finds a header in the column. */
    public static String pattern(String name, String value) {
        String json = toColumn(Map.of(name, value));
        return "%" + json.substring(1, json.length() - 1).replaceAll("[!%_]", "!$0") + "%";
    }

    /** Like {@link #fromColumn}, but a damaged column has no headers. */
    public static Map<String, String> fromDamagedColumn(String column) {
        try {
            return fromColumn(column);
        } catch (OutboxStoreException e) {
            return Map.of();
        }
    }

    /** Reads the column, which may be {@code null}. */
    public static Map<String, String> fromColumn(String column) {
        Map<String, String> headers = new TreeMap<>();
        if (column == null) {
            return headers;
        }
        try (JsonReader reader = JsonProviders.reader(new StringReader(column))) {
            for (Map.Entry<String, JsonValue> header : reader.readObject().entrySet()) {
                headers.put(header.getKey(), ((JsonString) header.getValue()).getString());
            }
            return headers;
        } catch (RuntimeException e) {
            // Not only JsonException: a parser may have a limit of its own and another exception for it.
            throw new OutboxStoreException("The headers column of an outbox row is not a JSON object of strings.", e);
        }
    }
}
