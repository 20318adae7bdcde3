package org.eeoutbox.jpa.operations.view;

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
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.audit.AuditRecord.Origin;
import org.eeoutbox.jpa.operations.tables.LinkedRow;
import org.eeoutbox.jpa.store.InboxKeyNames;
import org.eeoutbox.operations.AuditEntry;

/** Assigns one aggregate's rows and audit entries to the events that they are about. Reads no table. */
final class EventGroups {

    private final String aggregateId;

    /** By the inbox's identity, so that equal ids of different producers stay apart. */
    private final Map<String, EventFacts> events = new LinkedHashMap<>();

    private final Map<UUID, EventFacts> byRowId = new HashMap<>();
    private final Map<String, List<EventFacts>> byId = new HashMap<>();

    /** The events that have rows, by their producer's sequence or else by their own. */
    private final Map<Long, List<EventFacts>> bySequence = new HashMap<>();

    private final List<AuditEntry> others = new ArrayList<>();

    EventGroups(String aggregateId, Collection<LinkedRow> rows, List<AuditRecord> actions) {
        this.aggregateId = aggregateId;
        rows.forEach(this::add);
        if (actions.stream().anyMatch(EventGroups::namesOnlySequence)) {
            events.values().forEach(this::indexBySequence);
        }

        for (AuditRecord action : actions) {
            if (action.done() && !action.isAboutCopy()) {
                action.entry().eventId().ifPresent(id -> byRowId.computeIfAbsent(id, key -> event(id.toString())));
            }
        }
        // An entry that names no original may be about the same copy as one that does.
        actions.stream().filter(action -> action.originId().isPresent()).forEach(this::link);
        actions.stream().filter(action -> action.origin().isPresent()).forEach(this::link);
        actions.stream().filter(AuditRecord::done).forEach(this::link);
        for (AuditRecord action : actions) {
            action.entry()
                    .eventId()
                    .map(byRowId::get)
                    .ifPresentOrElse(event -> event.add(action), () -> others.add(action.entry()));
        }
    }

    private void add(LinkedRow row) {
        String key = row.received()
                .filter(received -> row.isCopy())
                .map(received -> received.idScope().isPresent() ? InboxKeyNames.scoped(received) : received.id())
                .orElse(row.id().toString());
        String id = row.originalId()
                .filter(original -> row.isCopy())
                .orElse(row.id().toString());
        EventFacts event = event(key, id);
        event.add(row);
        byRowId.put(row.id(), event);
    }

    private EventFacts event(String id) {
        return event(id, id);
    }

    private EventFacts event(String key, String id) {
        EventFacts event = events.get(key);
        if (event == null) {
            event = new EventFacts(id);
            events.put(key, event);
            byId.computeIfAbsent(id, any -> new ArrayList<>(1)).add(event);
        }
        return event;
    }

    private static boolean namesOnlySequence(AuditRecord action) {
        return action.originId().isEmpty() && action.origin().isPresent();
    }

    private void indexBySequence(EventFacts event) {
        Optional<Long> sequence = event.origin().map(Origin::sequence).or(event::sequence);
        if (sequence.isPresent()) {
            bySequence
                    .computeIfAbsent(sequence.get(), any -> new ArrayList<>(1))
                    .add(event);
        }
    }

    /** The events that have the id which an entry names, or else its sequence. */
    private List<EventFacts> namedBy(AuditRecord action) {
        if (action.originId().isPresent()) {
            return byId.getOrDefault(action.originId().get(), List.of());
        }
        return action.origin().map(origin -> bySequence.get(origin.sequence())).orElse(List.of());
    }

    /** Finds the event of a copy that no table has any more. If that is in doubt, the copy stands for itself. */
    private void link(AuditRecord action) {
        UUID copy = action.entry().eventId().orElse(null);
        if (copy == null || byRowId.containsKey(copy)) {
            return;
        }
        List<EventFacts> candidates =
                namedBy(action).stream().filter(event -> isAbout(action, event)).toList();
        EventFacts event = candidates.size() == 1
                ? candidates.get(0)
                : event(action.originId().filter(id -> candidates.isEmpty()).orElse(copy.toString()));
        byRowId.put(copy, event);
    }

    private boolean isAbout(AuditRecord action, EventFacts event) {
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
        Map<String, List<Integer>> indexes = new HashMap<>();
        for (int index = 0; index < sorted.size(); index++) {
            EventFacts event = sorted.get(index);
            if (event.sequence().isPresent()) {
                String counter = event.ownChannel()
                        .or(() -> event.origin().map(Origin::source))
                        .orElse("");
                indexes.computeIfAbsent(counter, key -> new ArrayList<>()).add(index);
            }
        }
        for (List<Integer> counted : indexes.values()) {
            Iterator<EventFacts> inOrder = counted.stream()
                    .map(sorted::get)
                    .sorted(comparing((EventFacts event) -> event.sequence().orElseThrow())
                            .reversed())
                    .toList()
                    .iterator();
            counted.forEach(index -> sorted.set(index, inOrder.next()));
        }
        return sorted;
    }

    /** The entries that are about no known event. */
    List<AuditEntry> otherActions() {
        return List.copyOf(others);
    }
}
