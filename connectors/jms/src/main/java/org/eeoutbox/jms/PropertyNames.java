package org.eeoutbox.jms;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Maps attributes and headers to JMS property names, which must be identifiers of the selector syntax. */
final class PropertyNames {

    /** Illegal names, and those that a broker or the inbox would interpret. */
    private static final Pattern RESERVED = Pattern.compile(
            "([0-9_]|JMS|AMQ_|ce_|cloudEvents_).*|(?i:null|true|false|not|and|or|between|like|in|is|escape)");

    private PropertyNames() {}

    static String ofAttribute(String name) {
        return "ce_" + name;
    }

    static String ofHeader(String name) {
        String identifier = name.replace("-", "_HYPHEN_").replace(".", "_DOT_");
        return RESERVED.matcher(identifier).matches() ? "header_" + identifier : identifier;
    }

    /** The inverse of {@link #ofHeader}. Any other property keeps its name. */
    static String toHeader(String property) {
        String name =
                property.replaceFirst("^header_", "").replace("_HYPHEN_", "-").replace("_DOT_", ".");
        return ofHeader(name).equals(property) ? name : property;
    }

    /** Returns a mutable map. If two headers map to one name, underscores are appended to the second. */
    static Map<String, String> ofHeaders(Map<String, String> headers) {
        Map<String, String> properties = new HashMap<>();
        headers.forEach((header, value) -> {
            String name = ofHeader(header);
            while (properties.putIfAbsent(name, value) != null) {
                name += "_";
            }
        });
        return properties;
    }
}
