package org.eeoutbox.internal.payload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A class that is read property by property. Immutable. */
public final class BeanShape implements ValueShape {

    /** How a library finds the property for a name. */
    public enum Names {
        /** By the exact name. */
        EXACT,
        /** By the name in any case. */
        ANY_CASE,
        /** By the exact name, and the class also takes names that are no property's. */
        OPEN
    }

    private final Class<?> type;
    private final List<BeanProperty> properties;
    private final Set<String> ignored;
    private final boolean open;
    private final Map<String, Integer> byName;
    private final Map<String, List<BeanProperty>> bySpelling = new HashMap<>();

    /**
     * Describes a class.
     *
     * @param type the class
     * @param properties those that are read or written
     * @param ignored further names that the class knows, such as those of transient fields
     * @param names how the library finds a property
     */
    public BeanShape(Class<?> type, List<BeanProperty> properties, Collection<String> ignored, Names names) {
        this.type = type;
        this.properties = List.copyOf(properties);
        this.ignored = Set.copyOf(ignored);
        this.open = names == Names.OPEN;
        this.byName = names == Names.ANY_CASE ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new HashMap<>();
        for (int index = 0; index < properties.size(); index++) {
            BeanProperty property = properties.get(index);
            byName.put(property.name(), index);
            for (String alias : property.aliases()) {
                byName.putIfAbsent(alias, index);
            }
            if (property.isRead()) {
                bySpelling
                        .computeIfAbsent(spelling(property.name()), _ -> new ArrayList<>())
                        .add(property);
            }
        }
    }

    /**
     * Reduces a name to what its usual spellings share, such as {@code isGiftCard}, {@code gift_card} and {@code GiftCard}.
     *
     * @param name a property's name
     * @return the same text for each of those
     */
    public static String spelling(String name) {
        return (hasIsPrefix(name) ? name.substring(2) : name)
                .replace("_", "")
                .replace("-", "")
                .toLowerCase(Locale.ROOT);
    }

    /** Whether a name begins with the word "is". */
    static boolean hasIsPrefix(String name) {
        return name.length() > 2
                && name.regionMatches(true, 0, "is", 0, 2)
                && (!Character.isLetterOrDigit(name.charAt(2))
                        || (name.charAt(1) == 's' && Character.isUpperCase(name.charAt(2))));
    }

    /** {@return the class} */
    public Class<?> type() {
        return type;
    }

    /** {@return the names of the properties that are read; none if the class takes any name} */
    public List<String> readNames() {
        return properties.stream()
                .filter(each -> each.isRead() && !open)
                .map(BeanProperty::name)
                .toList();
    }

    /**
     * Tests a name of a payload.
     *
     * @param name a key of the JSON object
     * @return whether the class reads it, writes it, or ignores it on purpose
     */
    public boolean knows(String name) {
        return open || byName.containsKey(name) || ignored.contains(name);
    }

    List<BeanProperty> properties() {
        return properties;
    }

    /** Returns the index of a name's property, or -1. */
    int indexOf(String name) {
        return byName.getOrDefault(name, -1);
    }

    /** Finds the properties that are read and have a name, in this or another spelling. */
    List<BeanProperty> spelledLike(String name) {
        return bySpelling.getOrDefault(spelling(name), List.of());
    }
}
