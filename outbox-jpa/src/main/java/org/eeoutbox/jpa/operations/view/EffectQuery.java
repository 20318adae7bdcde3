package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Paging;
import org.eeoutbox.jpa.store.rollout.RolloutTable;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Page;

/** Finds what keeps a replay, a catch-up or a retry from having an effect: an empty history, an inbox or a pause. For a replay, also names the effects that repeat. */
public record EffectQuery(Operator operator) {

    /** How many events are compared with the inbox, so that a large replay does not read its history twice. */
    private static final int EXAMINED = 1_000;

    private static final String NO_HISTORY =
            "No published event in this database matches. Check the filters and the period: the history"
                    + " keeps events only for outbox.retention, and another service's events are in its own database.";

    private static final String OTHER_SUBSCRIBERS =
            "If the channel has a broker, that gets all the events. Its subscribers repeat their effects unless they"
                    + " deduplicate, as @Idempotent consumers do.";

    private static final String REBUILD =
            "To repeat one event's effect, reprocess it. To rebuild a read model, give its consumer a new"
                    + " @Idempotent name and catch that up; see docs/operations/releases.md#rebuild-a-read-model.";

    public List<String> ofRetry(EventCriteria quarantined) {
        return pauses(EventQuery.of(quarantined).channels(operator));
    }

    public List<String> ofReplay(EventQuery selected) {
        Page<ListedEvent> page = first(EXAMINED, selected);
        Set<UUID> seen = new HashSet<>();
        List<ListedEvent> events = page.items().stream()
                .filter(event -> seen.add(event.stored().id()))
                .toList();
        if (events.isEmpty()) {
            return List.of(NO_HISTORY);
        }
        List<RepeatedEffects.Warning> repeating =
                operator.run("list the registered consumers", new RepeatedEffects(selected.criteria(), page)::warnings);
        Map<String, Integer> ignored =
                EventLookup.run(operator, "read the inbox", lookup -> countProcessed(lookup, events));
        List<String> notes = new ArrayList<>();
        for (RepeatedEffects.Warning warning : repeating) {
            notes.add(warning.text());
            // Its keys are from a time when it was @Idempotent.
            ignored.remove(warning.consumer());
        }
        String total = (page.next().isPresent() ? "the first " : "the ") + events.size();
        ignored.forEach((consumer, count) -> notes.add("The consumer '" + consumer + "' ignores " + count + " of "
                + total + " events, because its inbox shows that it has processed them."));
        if (!ignored.isEmpty()) {
            notes.add(REBUILD);
        }
        notes.add(OTHER_SUBSCRIBERS);
        notes.add("A consumer gets all events that it has not processed, including those that were discarded for it.");
        notes.addAll(pauses(events.stream()
                .map(event -> event.stored().aggregate().channel())
                .distinct()
                .toList()));
        return Collections.unmodifiableList(notes);
    }

    public List<String> ofCatchUp(EventCriteria criteria, Set<String> types, String consumer, long missed) {
        String channel = criteria.channel().orElseThrow();
        if (missed > 0) {
            return pauses(List.of(Parking.channel(channel, consumer)));
        }
        EventQuery selected = EventQuery.of(criteria).ofTypes(types);
        if (first(1, selected).items().isEmpty()) {
            return List.of(NO_HISTORY);
        }
        List<String> taken = operator.run(
                "find the consumer's types", session -> new RolloutTable(session.sql()).types(channel, consumer));
        if (first(1, selected.ofTypes(taken)).items().isEmpty()) {
            return List.of("The consumer '" + consumer + "' takes none of the matching events. Its types are: "
                    + String.join(", ", taken) + ".");
        }
        return List.of(
                "The consumer '" + consumer
                        + "' has missed nothing: each matching event is in its inbox as processed, or already waits for it.",
                REBUILD);
    }

    private Page<ListedEvent> first(int limit, EventQuery query) {
        return query.page(operator, new Paging(limit, limit), Optional.empty());
    }

    /** Counts by consumer. An event that was parked is replayed only to its own consumer. */
    private Map<String, Integer> countProcessed(EventLookup lookup, List<ListedEvent> events) throws SQLException {
        // Another producer's id may not be a key of the inbox.
        List<ListedEvent> keyed = events.stream()
                .filter(event -> EventIds.parse(event.eventId()).isPresent())
                .toList();
        InboxEvidence inbox = new InboxEvidence(
                lookup,
                operator.impliedTenant(),
                keyed.stream().map(event -> ReceivedEvent.of(event.eventId())).toList());
        Map<String, Integer> counts = new TreeMap<>();
        for (ListedEvent event : keyed) {
            for (String consumer : inbox.firstUses(event.eventId()).keySet()) {
                if (event.consumer().orElse(consumer).equals(consumer)) {
                    counts.merge(consumer, 1, Integer::sum);
                }
            }
        }
        return counts;
    }

    private List<String> pauses(Collection<String> channels) {
        return operator.run("read the pauses", session -> {
            List<String> notes = new ArrayList<>();
            for (String channel : channels) {
                session.pauseNote(channel).ifPresent(notes::add);
            }
            return notes;
        });
    }
}
