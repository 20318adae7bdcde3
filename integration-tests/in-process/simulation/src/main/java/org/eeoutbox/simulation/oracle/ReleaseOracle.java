package org.eeoutbox.simulation.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Promise 16: while a consumer runs on some node, it misses no event and gets none out of order. Not thread-safe. */
public final class ReleaseOracle {

    private static final int PROMISE = 16;

    private record Delivery(Consumer consumer, Event event) {}

    private record Sequence(Consumer consumer, String aggregate) {}

    private final Set<Delivery> expected = new LinkedHashSet<>();

    /** Adds events that were produced while some node had the consumer's method for them. */
    public void expect(Consumer consumer, List<Event> events) {
        events.forEach(event -> expected.add(new Delivery(consumer, event)));
    }

    /** Reports the expected events that have had no effect. */
    public List<Violation> missed(List<Effect> effects) {
        Set<Delivery> missing = new LinkedHashSet<>(expected);
        effects.forEach(effect -> missing.remove(new Delivery(effect.consumer(), effect.event())));
        return missing.stream()
                .map(each -> violation(each, "has missed " + each.event()))
                .toList();
    }

    /**
     * Reports missed, repeated and overtaken events. One that is not expected may come late, since it can be skipped first and
     * redelivered after its method has been added.
     *
     * @param effects in the order of their ticks
     */
    public List<Violation> violations(List<Effect> effects) {
        List<Violation> found = new ArrayList<>(missed(effects));
        Set<Delivery> seen = new HashSet<>();
        Map<Sequence, Event> newest = new HashMap<>();
        for (Effect effect : effects) {
            Event event = effect.event();
            var delivery = new Delivery(effect.consumer(), event);
            var sequence = new Sequence(effect.consumer(), event.aggregate());
            Event before = newest.get(sequence);
            if (!seen.add(delivery)) {
                if (effect.consumer().hasInbox()) {
                    found.add(violation(delivery, "has processed " + event + " twice"));
                }
            } else if (before == null || before.sequence() < event.sequence()) {
                newest.put(sequence, event);
            } else if (expected.contains(delivery)) {
                found.add(violation(delivery, "has processed " + before + " before " + event));
            }
        }
        return found;
    }

    private static Violation violation(Delivery delivery, String text) {
        return new Violation(PROMISE, delivery.event().aggregate(), delivery.consumer() + " " + text + ".");
    }
}
