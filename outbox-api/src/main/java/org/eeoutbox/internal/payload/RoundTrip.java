package org.eeoutbox.internal.payload;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares a payload with what the object read from it writes. Both are maps, lists and scalars. */
@NullMarked
public final class RoundTrip {

    private final Map<String, RoundTrip> members = new HashMap<>();
    private final Set<Object> scalars = new HashSet<>();

    /** Merges the elements of an array, because a set changes their order. */
    private RoundTrip(List<?> values) {
        Map<String, List<Object>> nested = new HashMap<>();
        add(values, nested);
        nested.forEach((name, each) -> members.put(name, new RoundTrip(each)));
    }

    /**
     * Finds a property, at any depth, whose value did not survive.
     *
     * @param received the payload
     * @param rewritten the object, written again
     * @param doubtful the names of the properties to compare
     * @return one of those names, or empty if nothing was lost
     */
    public static Optional<String> lost(Object received, Object rewritten, Set<String> doubtful) {
        return new RoundTrip(List.of(received)).lostIn(new RoundTrip(List.of(rewritten)), doubtful);
    }

    private void add(@Nullable Object value, Map<String, List<Object>> nested) {
        if (value instanceof List<?> array) {
            array.forEach(element -> add(element, nested));
        } else if (value instanceof Map<?, ?> object) {
            object.forEach((name, member) -> nested.computeIfAbsent(name.toString(), key -> new ArrayList<>())
                    .add(member));
        } else if (value != null) {
            scalars.add(value instanceof Number ? new BigDecimal(value.toString()).stripTrailingZeros() : value);
        }
    }

    private Optional<String> lostIn(RoundTrip copy, Set<String> doubtful) {
        for (Map.Entry<String, RoundTrip> member : members.entrySet()) {
            RoundTrip kept = copy.members.get(member.getKey());
            if (doubtful.contains(member.getKey())
                    && !member.getValue().isEmpty()
                    && (kept == null || kept.isEmpty() || member.getValue().differsFrom(kept))) {
                return Optional.of(member.getKey());
            }
            Optional<String> lost =
                    kept == null ? Optional.empty() : member.getValue().lostIn(kept, doubtful);
            if (lost.isPresent()) {
                return lost;
            }
        }
        return Optional.empty();
    }

    private boolean isEmpty() {
        return scalars.isEmpty() && members.values().stream().allMatch(RoundTrip::isEmpty);
    }

    /** A member that only the payload has is one that the consumer does not know. */
    private boolean differsFrom(RoundTrip copy) {
        return !copy.scalars.containsAll(scalars)
                || members.entrySet().stream().anyMatch(member -> {
                    RoundTrip kept = copy.members.get(member.getKey());
                    return kept != null && member.getValue().differsFrom(kept);
                });
    }
}
