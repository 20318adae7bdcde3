package org.eeoutbox.internal.config;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One {@code ${name}} or {@code ${name:fallback}} in a value (MicroProfile Config 3.1, "Property Expressions"). Both parts may
 * contain further references.
 *
 * @param text the whole reference, as it is written
 * @param name of the property or variable
 * @param fallback null if there is no colon
 * @param closed false if its closing brace is missing; it then extends to the end of the value, and has an empty name
 */
record PropertyReference(String text, String name, @Nullable String fallback, boolean closed) {

    /** Finds the outermost references. A backslash escapes one, and in SmallRye Config so does a second dollar sign. */
    static List<PropertyReference> in(String value) {
        List<PropertyReference> found = new ArrayList<>();
        int depth = 0;
        int start = 0;
        int colon = -1;
        for (int i = 0; i < value.length(); i++) {
            if (value.startsWith("\\$", i) || value.startsWith("$$", i)) {
                i++;
            } else if (value.startsWith("${", i)) {
                if (depth++ == 0) {
                    start = i;
                    colon = -1;
                }
            } else if (value.charAt(i) == ':' && depth == 1 && colon < 0) {
                colon = i;
            } else if (value.charAt(i) == '}' && depth > 0 && --depth == 0) {
                String name = value.substring(start + 2, colon < 0 ? i : colon);
                String fallback = colon < 0 ? null : value.substring(colon + 1, i);
                found.add(new PropertyReference(value.substring(start, i + 1), name, fallback, /* closed= */ true));
            }
        }
        if (depth > 0) {
            found.add(new PropertyReference(value.substring(start), "", null, /* closed= */ false));
        }
        return found;
    }
}
