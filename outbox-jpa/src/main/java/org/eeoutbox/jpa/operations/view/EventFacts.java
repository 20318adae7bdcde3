package org.eeoutbox.jpa.operations.view;

import static java.util.Comparator.comparing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.audit.AuditRecord.Origin;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.LinkedRow;
import org.eeoutbox.jpa.store.copies.SkippedCopies;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;
import org.jspecify.annotations.Nullable;

/** All that the tables have about one event, apart from the inbox: its own rows, its parked copies and the audit's entries. */
final class EventFacts {

    private static final Comparator<AuditRecord> NEWEST_FIRST = comparing(
                    (AuditRecord action) -> action.entry().at())
            .thenComparing(action -> action.entry().id().toString())
            .reversed();

    private final String id;
    private final String key;
    private final List<LinkedRow> rows = new ArrayList<>();
    private final List<LinkedRow> ownRows = new ArrayList<>();
    private final List<LinkedRow> copies = new ArrayList<>();
    private final List<AuditRecord> actions = new ArrayList<>();

    /** Null until it is needed, and again after an addition. */
    private @Nullable Derived derived;

    /** The facts that a view needs many times for each of up to 10,000 events, so that they are derived only once. */
    private record Derived(
            Optional<LinkedRow> own,
            List<AuditRecord> actions,
            List<AuditRecord> ownActions,
            List<UUID> requests,
            Set<String> parkingChannels) {}

    EventFacts(String id) {
        this(id, id);
    }

    /** An event whose key in the inbox is known. */
    EventFacts(String id, String key) {
        this.id = id;
        this.key = key;
    }

    /** Of one event's or one consumer's rows, the one that counts: an undelivered one, or else the last. */
    static Optional<LinkedRow> current(List<LinkedRow> rows) {
        if (rows.size() <= 1) {
            return rows.isEmpty() ? Optional.empty() : Optional.of(rows.get(0));
        }
        List<LinkedRow> live = rows.stream()
                .filter(row -> !row.isPublished() && !hasMoved(row, rows))
                .toList();
        return live.isEmpty()
                ? rows.stream()
                        .filter(LinkedRow::isPublished)
                        .max(comparing(row -> row.info().since()))
                : live.stream().max(comparing(row -> row.info().state()));
    }

    /** The tables are read one after another, so a row can be seen before and after its publication. */
    private static boolean hasMoved(LinkedRow live, List<LinkedRow> rows) {
        return !live.isReplay()
                && rows.stream()
                        .anyMatch(other -> other.isPublished()
                                && other.id().equals(live.id())
                                && other.info().since().isAfter(live.info().since()));
    }

    void add(LinkedRow row) {
        rows.add(row);
        (row.isCopy() ? copies : ownRows).add(row);
        derived = null;
    }

    void add(AuditRecord action) {
        actions.add(action);
        derived = null;
    }

    private Derived derived() {
        if (derived == null) {
            List<AuditRecord> newestFirst = new ArrayList<>(actions);
            newestFirst.sort(NEWEST_FIRST);
            List<AuditRecord> ownActions = new ArrayList<>(newestFirst);
            ownActions.removeIf(AuditRecord::isAboutCopy);
            derived = new Derived(
                    current(ownRows), List.copyOf(newestFirst), ownActions, findRequests(), findParkingChannels());
        }
        return derived;
    }

    String id() {
        return id;
    }

    List<LinkedRow> ownRows() {
        return Collections.unmodifiableList(ownRows);
    }

    Optional<LinkedRow> own() {
        return derived().own();
    }

    List<LinkedRow> copies() {
        return Collections.unmodifiableList(copies);
    }

    /** Newest first. */
    List<AuditRecord> actions() {
        return derived().actions();
    }

    private Stream<AuditRecord> ownActions() {
        return derived().ownActions().stream();
    }

    /** The operation that has deleted the event itself. One that has deleted its replay does not count. */
    Optional<AuditRecord> discard() {
        return ownActions()
                .filter(action -> action.isDiscard() && own().isEmpty())
                .findFirst();
    }

    /** The ids of its rows, and of those that only the audit still names. */
    Set<UUID> rowIds() {
        Set<UUID> ids = new LinkedHashSet<>();
        rows.forEach(row -> ids.add(row.id()));
        actions.forEach(action -> action.entry().eventId().ifPresent(ids::add));
        return ids;
    }

    /** The ids of the requests to process it again, newest first. The audit also has those that were discarded. */
    List<UUID> requests() {
        return derived().requests();
    }

    private List<UUID> findRequests() {
        Map<UUID, Instant> requested = new HashMap<>();
        rows.stream()
                .filter(LinkedRow::isRequest)
                .forEach(row -> requested.put(row.id(), row.info().occurredAt()));
        for (AuditRecord action : actions) {
            if (action.entry().action().equals("reprocess") && action.done()) {
                action.entry()
                        .eventId()
                        .ifPresent(
                                request -> requested.put(request, action.entry().at()));
            }
        }
        return requested.entrySet().stream()
                .sorted(Map.Entry.<UUID, Instant>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The channels on which it has or had parked copies. */
    Set<String> parkingChannels() {
        return derived().parkingChannels();
    }

    private Set<String> findParkingChannels() {
        Set<String> channels = new TreeSet<>();
        copies().forEach(copy -> channels.add(copy.channel()));
        actions.stream().filter(AuditRecord::isAboutCopy).forEach(action -> channels.add(action.channel()));
        return channels;
    }

    /** The channel on which it was fired here. */
    Optional<String> ownChannel() {
        return own().map(LinkedRow::channel).or(() -> ownActions().findFirst().map(AuditRecord::channel));
    }

    Optional<String> channel() {
        return ownChannel()
                .or(() -> parkingChannels().stream()
                        .findFirst()
                        .flatMap(ParkingChannel::parse)
                        .map(ParkingChannel::channel));
    }

    Optional<String> type() {
        return own().or(() -> copies().stream().findFirst())
                .map(row -> row.info().type())
                .or(() -> first(actions.stream(), AuditRecord::discarded).map(AuditRecord.Discarded::type));
    }

    Optional<Long> sequence() {
        if (own().isPresent()) {
            return own().get().info().sequence().stream().boxed().findFirst();
        }
        return first(ownActions(), action -> action.discarded().flatMap(AuditRecord.Discarded::sequence))
                .or(() -> origin().map(Origin::sequence));
    }

    /** Returns the event's source and sequence, as its parked copies or the audit have recorded them. */
    Optional<Origin> origin() {
        return first(copies().stream(), LinkedRow::origin)
                .map((Position position) -> new Origin(SkippedCopies.source(position), position.sequence()))
                .or(() -> first(actions.stream(), AuditRecord::origin));
    }

    Optional<Instant> occurredAt() {
        return own().map(row -> row.info().occurredAt())
                .or(() -> first(copies().stream(), LinkedRow::originalTime))
                .or(() -> EventIds.parse(id).flatMap(EventIds::time));
    }

    /** When it was fired, or else when these tables first saw it. */
    Instant time() {
        return occurredAt()
                .or(() -> Stream.concat(
                                rows.stream().map(row -> row.info().occurredAt()),
                                actions.stream().map(action -> action.entry().at()))
                        .min(Comparator.naturalOrder()))
                .orElse(Instant.EPOCH);
    }

    Optional<Instant> publishedAt() {
        return ownRows().stream()
                .filter(LinkedRow::isPublished)
                .map(row -> row.info().since())
                .max(Comparator.naturalOrder());
    }

    /** Whether it or a copy is quarantined. */
    boolean isQuarantined() {
        return rows.stream().anyMatch(row -> row.info().state() == EventState.QUARANTINED);
    }

    /** Whether it or a copy blocks the aggregate. */
    boolean blocks() {
        return rows.stream().anyMatch(row -> row.heldAt().equals(Optional.of(row.id())));
    }

    /** How the inbox identifies it; empty if the id of a copy's original is not known. */
    Optional<ReceivedEvent> received() {
        if (!copies().isEmpty() && ownChannel().isEmpty()) {
            return first(copies().stream(), LinkedRow::received);
        }
        boolean onlyCopyId = actions.stream()
                .anyMatch(action ->
                        action.isAboutCopy() && action.entry().eventId().equals(EventIds.parse(id)));
        return onlyCopyId || id.isBlank() ? Optional.empty() : Optional.of(ReceivedEvent.of(key));
    }

    EventView.State state() {
        LinkedRow row = own().orElse(null);
        if (row == null) {
            if (discard().isPresent()) {
                return EventView.State.DISCARDED;
            }
            return ownChannel().isPresent() && copies().isEmpty() ? EventView.State.UNKNOWN : EventView.State.RECEIVED;
        }
        return switch (row.info().state()) {
            case PENDING -> EventView.State.PENDING;
            case WAITING -> EventView.State.WAITING;
            case QUARANTINED ->
                row.isSkipped() && publishedAt().isEmpty() ? EventView.State.SKIPPED : EventView.State.QUARANTINED;
            case PUBLISHED -> EventView.State.PUBLISHED;
        };
    }

    private static <S, T> Optional<T> first(Stream<S> items, Function<S, Optional<T>> value) {
        return items.flatMap(item -> value.apply(item).stream()).findFirst();
    }
}
