package org.eeoutbox.internal.payload;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.NullMarked;

/**
 * Writes and reads the headers that name an event's class below the one that is marked {@link Outboxed}.
 *
 * <p>{@code outbox_subtype} names the class, such as {@code Barred}, or {@code CardEvent.Barred} if it is nested.
 * {@code outbox_supertypes} lists the types in between, so that their consumers get the event too.
 */
@NullMarked
public final class Subtypes {

    private Subtypes() {}

    /**
     * Names a subtype relative to the marked type's package, which is short and yet differs for all subtypes.
     *
     * @param marked the type that declares the event
     * @param subtype a class or interface below it
     * @return the name in headers
     */
    public static String name(Class<?> marked, Class<?> subtype) {
        String scope = marked.getPackageName() + ".";
        String name = subtype.getName();
        return (name.startsWith(scope) ? name.substring(scope.length()) : name).replace('$', '.');
    }

    /**
     * Describes an event's class. An anonymous one counts as the class that it extends.
     *
     * @param marked the type that declares the event
     * @param actual the event's class
     * @return up to two headers
     */
    public static Map<String, String> headers(Class<?> marked, Class<?> actual) {
        if (actual == marked) {
            return Map.of();
        }
        List<String> names = EventClasses.hierarchy(actual).stream()
                .filter(each -> each != marked && marked.isAssignableFrom(each))
                .filter(each -> !each.isAnonymousClass() && !each.isSynthetic())
                .map(each -> name(marked, each))
                .toList();
        return switch (names.size()) {
            case 0 -> Map.of();
            case 1 -> Map.of(Outboxed.SUBTYPE_HEADER, names.get(0));
            default ->
                Map.of(
                        Outboxed.SUBTYPE_HEADER,
                        names.get(0),
                        Outboxed.SUPERTYPES_HEADER,
                        String.join(",", names.subList(1, names.size())));
        };
    }

    /**
     * Reads the headers.
     *
     * @param event a delivered event
     * @return the names of its class and of the types between that and the marked one
     */
    public static List<String> of(EventMetadata event) {
        return Stream.concat(
                        event.header(Outboxed.SUBTYPE_HEADER).stream(),
                        event.header(Outboxed.SUPERTYPES_HEADER).stream().flatMap(names -> Stream.of(names.split(","))))
                .toList();
    }

    /**
     * Finds out whether the application has a subtype, without loading it.
     *
     * @param marked the type that declares the event
     * @param name as in the header
     * @return whether there is a class file of that name
     */
    public static boolean exists(Class<?> marked, String name) {
        if (!name.matches("[\\p{javaJavaIdentifierPart}.]{1,500}")) {
            return false;
        }
        for (String full : List.of(marked.getPackageName() + "." + name, name)) {
            // Each of the last dots may stand for a nested class.
            StringBuilder path = new StringBuilder(full.replace('.', '/'));
            for (int slash = path.length(); slash >= 0; slash = path.lastIndexOf("/")) {
                if (slash < path.length()) {
                    path.setCharAt(slash, '$');
                }
                if (marked.getResource("/" + path + ".class") != null) {
                    return true;
                }
            }
        }
        return false;
    }
}
