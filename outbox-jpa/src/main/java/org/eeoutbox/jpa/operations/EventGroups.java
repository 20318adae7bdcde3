package org.eeoutbox.jpa.operations;

import static java.util.Comparator.comparing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.operations.SeenAction.Origin;
import org.eeoutbox.jpa.store.InboxKeyNames;
import org.eeoutbox.operations.AuditEntry;
import org.jspecify.annotations.NullMarked;

/** Assigns one aggregate's rows and audit entries to the events that they are about. Reads no table. */
@NullMarked
final class EventGroups {

    private final String aggregateId;

    /** By the inbox's identity, so that equal ids of different producers stay apart. */
    private final Map<String, EventFacts> events = new LinkedHashMap<>();

    private final Map<UUID, EventFacts> byRowId = new HashMap<>();
    private final List<AuditEntry> others = new ArrayList<>();

    EventGroups(String aggregateId, Collection<SeenRow> rows, List<SeenAction> actions) {
        this.aggregateId = aggregateId;
        rows.forEach(this::add);

        for (SeenAction action : actions) {
            if (action.isDone() && !action.isAboutCopy()) {
                action.entry().eventId().ifPresent(id -> byRowId.computeIfAbsent(id, key -> event(id.toString())));
            }
        }
        // An entry that names no original may be about the same copy as one that does.
        actions.stream().filter(action -> action.originId().isPresent()).forEach(this::link);
        actions.stream().filter(action -> action.origin().isPresent()).forEach(this::link);
        actions.stream().filter(SeenAction::isDone).forEach(this::link);
        for (SeenAction action : actions) {
            action.entry()
                    .eventId()
                    .map(byRowId::get)
                    .ifPresentOrElse(event -> event.add(action), () -> others.add(action.entry()));
        }
    }

    private void add(SeenRow row) {
        String key = row.received()
                .filter(received -> row.isCopy())
                .map(received -> received.idScope().isPresent() ? InboxKeyNames.scoped(received) : received.id())
                .orElse(row.id().toString());
        String id = row.originalId()
                .filter(original -> row.isCopy())
                .orElse(row.id().toString());
        EventFacts event = events.computeIfAbsent(key, absent -> new EventFacts(id));
        event.add(row);
        byRowId.put(row.id(), event);
    }

    private EventFacts event(String id) {
        return events.computeIfAbsent(id, EventFacts::new);
    }

    /** Finds the event of a copy that no table has any more. If that is in doubt, the copy stands for itself. */
    private void link(SeenAction action) {
        UUID copy = action.entry().eventId().orElse(null);
        if (copy == null || byRowId.containsKey(copy)) {
            return;
        }
        List<EventFacts> candidates =
                events.values().stream().filter(event -> isAbout(action, event)).toList();
        EventFacts event = candidates.size() == 1
                ? candidates.get(0)
                : event(action.originId().filter(id -> candidates.isEmpty()).orElse(copy.toString()));
        byRowId.put(copy, event);
    }

    private boolean isAbout(SeenAction action, EventFacts event) {
        Origin origin = action.origin().orElse(null);
        if (action.originId().isPresent()) {
            return event.id().equals(action.originId().get())
                    && (origin == null || event.origin().orElse(origin).equals(origin));
        }
        if (origin == null) {
            return false;
        }
        return event.origin()
                .map(origin::equals)
                .orElseGet(() -> event.sequence().equals(Optional.of(origin.sequence()))
                        && event.ownChannel()
                                .filter(channel -> origin.source().endsWith(("#" + channel).replace(aggregateId, "*")))
                                .isPresent());
    }

    /** Newest first. Transactions overlap, so among the events of one counter the sequence overrules the time. */
    List<EventFacts> events() {
        List<EventFacts> sorted = new ArrayList<>(events.values());
        Map<EventFacts, Instant> times = new HashMap<>();
        sorted.forEach(event -> times.put(event, event.time()));
        sorted.sort(comparing((EventFacts event) -> times.getOrDefault(event, Instant.EPOCH))
                .reversed());
        Map<String, List<Integer>> places = new HashMap<>();
        for (int place = 0; place < sorted.size(); place++) {
            EventFacts event = sorted.get(place);
            if (event.sequence().isPresent()) {
                String counter = event.ownChannel()
                        .or(() -> event.origin().map(Origin::source))
                        .orElse("");
                places.computeIfAbsent(counter, key -> new ArrayList<>()).add(place);
            }
        }
        for (List<Integer> counted : places.values()) {
            Iterator<EventFacts> bySequence = counted.stream()
                    .map(sorted::get)
                    .sorted(comparing((EventFacts event) -> event.sequence().orElseThrow())
                            .reversed())
                    .toList()
                    .iterator();
            counted.forEach(place -> sorted.set(place, bySequence.next()));
        }
        return sorted;
    }

    /** The entries that are about no known event. */
    List<AuditEntry> otherActions() {
        return List.copyOf(others);
    }
}
