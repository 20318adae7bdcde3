package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonValue;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.Utf8Text;
import org.eeoutbox.operations.OutboxInspection;

/** Reads parameters in UTF-8 and within limits, whatever the container's defaults are. */
final class RequestReader {

    static final int MAX_BODY = 8 << 20;
    static final int MAX_QUERY = 8 << 10;
    private static final int MAX_PARAMETERS = 32 + OutboxInspection.MAX_PAGE;

    private RequestReader() {}

    static Map<String, String> query(HttpServletRequest request) {
        return query(Objects.requireNonNullElse(request.getQueryString(), ""));
    }

    static Map<String, String> query(String query) {
        if (query.length() > MAX_QUERY) {
            throw new HttpError(414, "The query string is longer than 8 KiB.");
        }
        return decode(query);
    }

    static Map<String, String> json(HttpServletRequest request) throws IOException {
        Map<String, String> values = query(request);
        ConsoleJson.members("The request body", body(request)).forEach((name, value) -> {
            if (value.getValueType() == JsonValue.ValueType.NULL) {
                throw HttpError.badRequest("'%.50s' is null. Give it a value, or omit it.".formatted(name));
            }
            add(values, name, ConsoleJson.unquoted(value));
        });
        return values;
    }

    static Map<String, String> form(HttpServletRequest request, PageAddress address) throws IOException {
        Map<String, String> values = query(address.parameters());
        Map<String, String> fields = decode(body(request));
        if (fields.isEmpty()) {
            // A filter or login mechanism that asked for a parameter has consumed the body.
            // A request that Soteria has restored has no map.
            Objects.requireNonNullElse(request.getParameterMap(), Map.<String, String[]>of())
                    .forEach((name, all) -> fields.put(
                            name, name.equals(Selection.FIELD) ? String.join(",", all) : asUtf8(request, all[0])));
            fields.keySet().removeAll(values.keySet());
        }
        // Browsers submit every line break as CR LF.
        fields.forEach((name, value) -> add(values, name, value.replace("\r\n", "\n")));
        return values;
    }

    /** Undoes the Servlet specification's default encoding. */
    private static String asUtf8(HttpServletRequest request, String value) {
        String encoding = request.getCharacterEncoding();
        boolean latin1 = (encoding == null || encoding.equalsIgnoreCase("ISO-8859-1"))
                && value.chars().allMatch(c -> c < 256);
        return latin1 ? Utf8Text.of(value.getBytes(StandardCharsets.ISO_8859_1)).orElse(value) : value;
    }

    private static String body(HttpServletRequest request) throws IOException {
        if (request.getContentLengthLong() <= MAX_BODY) {
            byte[] body = request.getInputStream().readNBytes(MAX_BODY + 1);
            if (body.length <= MAX_BODY) {
                return Utf8Text.of(body).orElseThrow(() -> HttpError.badRequest("The request body must be UTF-8."));
            }
        }
        throw new HttpError(413, "The request is larger than 8 MiB. Repair large payloads with outboxctl.");
    }

    private static Map<String, String> decode(String encoded) {
        String[] pairs = encoded.split("&", MAX_PARAMETERS + 1);
        if (pairs.length > MAX_PARAMETERS) {
            throw HttpError.badRequest("The request has more than " + MAX_PARAMETERS + " parameters.");
        }
        Map<String, String> values = new LinkedHashMap<>();
        try {
            Stream.of(pairs)
                    .filter(pair -> !pair.isEmpty())
                    .map(pair -> pair.split("=", 2))
                    .forEach(pair -> add(
                            values,
                            URLDecoder.decode(pair[0], UTF_8),
                            pair.length < 2 ? "" : URLDecoder.decode(pair[1], UTF_8)));
        } catch (IllegalArgumentException e) {
            throw HttpError.badRequest("A parameter is not URL-encoded. Write % as %25.");
        }
        return values;
    }

    private static void add(Map<String, String> values, String name, String value) {
        if (name.equals(Selection.FIELD)) {
            values.merge(name, value, (earlier, later) -> earlier + "," + later);
        } else if (values.put(name, value) != null) {
            throw HttpError.badRequest("'%.50s' is given twice.".formatted(name));
        }
    }
}
