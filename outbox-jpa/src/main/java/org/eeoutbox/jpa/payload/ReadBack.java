package org.eeoutbox.jpa.payload;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.JsonText;
import org.eeoutbox.internal.payload.LostStateException;
import org.eeoutbox.internal.payload.NameMismatchException;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.eeoutbox.internal.payload.ValueShape;
import org.jspecify.annotations.Nullable;

/**
 * Reads an event's payload as a typed consumer does, and compares the copy with the event field by field. It knows no
 * library's mapping rules. Its messages name classes and fields, never a value or a map's key.
 */
final class ReadBack {

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> changed = new TreeSet<>();

    private final Set<String> reordered = new TreeSet<>();

    /** Sets in different orders are equal, and so are the objects that have them. */
    private final boolean seeksOrder;

    private ReadBack(boolean seeksOrder) {
        this.seeksOrder = seeksOrder;
    }

    /** Names the sorted sets and maps that a consumer would get in another order, since no payload has their comparators. */
    static List<String> lostOrders(Object event, InspectedSerializer serializer) {
        ReadBack comparison = new ReadBack(/* seeksOrder= */ true);
        try {
            Object copy = serializer.deserialize(serializer.serialize(event), event.getClass());
            comparison.compare(event, copy, event.getClass().getName());
        } catch (RuntimeException _) {
            return List.of(); // No consumer gets such an event in any order.
        }
        return comparison.reordered.stream()
                .map(
                        place -> "A consumer would get " + place + " in its natural order, since the payload lacks its"
                                + " comparator. Declare a List or a LinkedHashMap, or sort it again in the constructor or setter.")
                .toList();
    }

    private void compareOrder(@Nullable Object fired, @Nullable Object copy, String place) {
        if (fired instanceof SortedMap<?, ?> one && copy instanceof SortedMap<?, ?> other) {
            requireNaturalOrder(one.keySet(), other.comparator(), place);
        } else if (fired instanceof SortedSet<?> one && copy instanceof SortedSet<?> other) {
            requireNaturalOrder(one, other.comparator(), place);
        }
    }

    private void requireNaturalOrder(Collection<?> fired, @Nullable Comparator<?> ofCopy, String place) {
        List<?> elements = new ArrayList<>(fired);
        if (ofCopy == null && !elements.equals(elements.stream().sorted().toList())) {
            reordered.add(place);
        }
    }

    /** At most one message. */
    static List<String> problems(Object event, InspectedSerializer serializer, Set<Class<?>> classes) {
        String name = event.getClass().getName();
        byte[] payload = serializer.serialize(event);
        Object copy;
        try {
            copy = serializer.deserialize(checked(payload, event.getClass(), serializer, classes), event.getClass());
        } catch (LostStateException | ValueMismatchException | FormatMismatchException | NameMismatchException e) {
            return List.of("A typed consumer cannot read the first payload of " + name + ". " + e.getMessage());
        } catch (RuntimeException e) {
            return List.of("A typed consumer cannot read the first payload of " + name + ": reading it back threw a "
                    + rootCause(e).getClass().getName()
                    + ". Check that its formats, adapters, constructors and setters accept what is written.");
        }
        ReadBack comparison = new ReadBack(/* seeksOrder= */ false);
        if (event instanceof Collection<?> || event instanceof Map<?, ?> || event instanceof Enum<?> || copy == null) {
            comparison.compare(event, copy, name);
        } else {
            // An event's own equals() may look at its id alone.
            comparison.compareFields(event, copy, name);
        }
        return comparison.changed.isEmpty()
                ? List.of()
                : List.of("A typed consumer does not get " + comparison.changed + " as fired: reading back the first"
                        + " payload of " + name + " gave other values. Give each field a getter, and a setter or a"
                        + " creator's parameter, of its own type. Make it transient if it is not part of the event.");
    }

    private static byte[] checked(
            byte[] payload, Class<?> type, InspectedSerializer serializer, Set<Class<?>> classes) {
        ValueShape shape = serializer.shapeOf(type);
        return JsonText.ifUtf8(payload)
                .map(json -> PayloadCheck.check(
                        json,
                        type,
                        shape,
                        new PayloadOrigin(
                                PayloadOrigin.Relation.SAME,
                                /* encrypted= */ false,
                                () -> FieldsHeader.of(json, type, shape, classes))))
                .map(json -> json.getBytes(StandardCharsets.UTF_8))
                .orElse(payload);
    }

    private static Throwable rootCause(Throwable failure) {
        return failure.getCause() == null ? failure : rootCause(failure.getCause());
    }

    private void compare(@Nullable Object fired, @Nullable Object copy, String place) {
        if (fired != null && JacksonTrees.isAdapted(fired.getClass())) {
            return; // The same JSON may come back in other classes of nodes, such as a long in an IntNode.
        }
        compareOrder(fired, copy, place);
        if (fired == null || copy == null) {
            if (!isAbsent(fired) || !isAbsent(copy)) {
                changed.add(place);
            }
        } else if (fired instanceof Optional<?> one && copy instanceof Optional<?> other) {
            compare(one.orElse(null), other.orElse(null), place);
        } else if (fired instanceof Object[] one && copy instanceof Object[] other) {
            compareElements(Arrays.asList(one), Arrays.asList(other), place);
        } else if (fired instanceof Collection<?> one && copy instanceof Collection<?> other) {
            compareElements(one, other, place);
        } else if (fired instanceof Map<?, ?> one && copy instanceof Map<?, ?> other) {
            compareEntries(one, other, place);
        } else if (fired instanceof Enum<?> || fired.getClass().isArray() || Shape.isLibrary(fired.getClass())) {
            if (!isSameValue(fired, copy)) {
                changed.add(place);
            }
        } else if (visited.add(fired) && (seeksOrder || !fired.equals(copy))) {
            compareFields(fired, copy, place);
        }
    }

    private static boolean isAbsent(@Nullable Object value) {
        return value == null
                || (value instanceof Optional<?> optional && optional.isEmpty())
                || (value instanceof Collection<?> elements && elements.isEmpty())
                || (value instanceof Map<?, ?> entries && entries.isEmpty());
    }

    private void compareElements(Collection<?> fired, Collection<?> copy, String place) {
        if (fired.size() != copy.size()) {
            changed.add(place);
        } else if (fired.size() == 1 || (fired instanceof List<?> && copy instanceof List<?>)) {
            // Other collections may have changed their order.
            Iterator<?> copies = copy.iterator();
            fired.forEach(element -> compare(element, copies.next(), place));
        }
    }

    private void compareEntries(Map<?, ?> fired, Map<?, ?> copy, String place) {
        fired.forEach((key, value) -> compare(value, copy.get(key), place));
    }

    private void compareFields(Object fired, Object copy, String place) {
        for (Property property : new JsonbClass(fired.getClass()).declared) {
            Field field = property.field;
            // Compilers name their own fields with a $, such as Kotlin's for a lazy property.
            if (field == null
                    || field.getName().contains("$")
                    || MappingProblems.isConvertedOrHidden(fired.getClass(), property)
                    || !field.trySetAccessible()) {
                continue;
            }
            if (field.getDeclaringClass().isInstance(copy)) {
                compare(
                        GraphWalk.read(field, fired),
                        GraphWalk.read(field, copy),
                        fired.getClass().getName() + "." + field.getName());
            } else {
                changed.add(place);
            }
        }
    }

    private static boolean isSameValue(Object fired, Object copy) {
        return switch (fired) {
            case BigDecimal one when copy instanceof BigDecimal other -> one.compareTo(other) == 0;
            case OffsetDateTime one when copy instanceof OffsetDateTime other -> one.isEqual(other);
            case ZonedDateTime one when copy instanceof ZonedDateTime other -> one.isEqual(other);
            case Calendar one when copy instanceof Calendar other -> one.compareTo(other) == 0;
            default -> mayBeEqual(fired, copy);
        };
    }

    /** A value without an {@code equals} of its own, such as an {@code AtomicLong}, gives no evidence. */
    private static boolean mayBeEqual(Object fired, Object copy) {
        try {
            Class<?> owner = fired.getClass().getMethod("equals", Object.class).getDeclaringClass();
            // URL.equals resolves host names.
            boolean comparable = fired.getClass().isArray() || (owner != Object.class && owner != URL.class);
            return !comparable || Objects.deepEquals(fired, copy);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
