package org.eeoutbox;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stores CloudEvents extensions as ordinary headers, plus one header that lists them. The prefix {@code ce_} is
 * reserved in stored headers.
 */
@NullMarked
final class Extensions {

    private static final String LIST = "outbox_extensions";
    private static final Pattern NAME = Pattern.compile("[a-z0-9]{1,20}");
    private static final Pattern RESERVED =
            Pattern.compile("id|source|specversion|type|subject|time|data(contenttype|schema)?"
                    + "|aggregatetype|schemaversion|partitionkey|channel|(previous)?sequence");
    private static final Pattern FORBIDDEN = Pattern.compile("[\\p{Cc}\\p{IsNoncharacter_Code_Point}]");

    private Extensions() {}

    static void check(String name, @Nullable String value) {
        if (!isName(name)) {
            throw new OutboxMessageException(
                    "'" + name + "' is not a valid name for a CloudEvents extension. Use 1 to 20"
                            + " lower-case letters and digits, and not the name of a built-in attribute.");
        }
        if (value != null && FORBIDDEN.matcher(value).find()) {
            throw new OutboxMessageException("The extension '" + name + "' contains a control character or a"
                    + " noncharacter, which CloudEvents forbids. Encode the value, or use an ordinary header.");
        }
    }

    static void list(String name, Map<String, String> headers) {
        Set<String> names = new TreeSet<>(of(headers).keySet());
        names.add(name);
        headers.put(LIST, String.join(",", names));
    }

    /** Checks the names again, because the list can be written like any header. */
    static Map<String, String> of(Map<String, String> headers) {
        String list = headers.get(LIST);
        if (list == null) {
            return Map.of();
        }
        Map<String, String> extensions = new TreeMap<>(headers);
        extensions
                .keySet()
                .retainAll(Stream.of(list.split(",")).filter(Extensions::isName).collect(Collectors.toSet()));
        return Collections.unmodifiableMap(extensions);
    }

    private static boolean isName(String name) {
        return NAME.matcher(name).matches() && !RESERVED.matcher(name).matches();
    }
}
