package org.eeoutbox.jpa.operations;

import static org.eeoutbox.internal.consumer.ParkingChannel.ORIGINAL_ID;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.copies.SkippedCopies;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.ParkedEvent;
import org.jspecify.annotations.NullMarked;

/** Reads the events that are parked for consumers. */
@NullMarked
record ParkedCopies(Sql sql) {

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Those that a relay has registered, and those that have events nevertheless. */
    List<String> channels() throws SQLException {
        Set<String> names = new TreeSet<>(sql.strings("SELECT channel FROM outbox_channel"));
        for (Place place : Finder.LIVE) {
            names.addAll(Scans.distinct(sql, place.table(), "channel"));
        }
        return names.stream()
                .filter(name -> ParkingChannel.parse(name).isPresent())
                .toList();
    }

    /** The parked event with this id, or else the copies of the event with this id. */
    List<ParkedEvent> find(String id) throws SQLException {
        Optional<UUID> uuid = uuid(id);
        Optional<Row> own = uuid.isPresent() ? Finder.anywhere(sql, uuid.get()) : Optional.empty();
        if (own.isPresent() && isParked(own.get().info())) {
            EventInfo event = own.get().info();
            return List.of(
                    describe(event, Optional.ofNullable(headers(event.id()).get(ORIGINAL_ID))));
        }
        List<EventInfo> copies = unpublished(id);
        // Showing an ordinary event must not scan the history.
        return (copies.isEmpty() && own.isEmpty() ? published(id) : copies)
                .stream().map(copy -> describe(copy, Optional.of(id))).toList();
    }

    List<EventInfo> unpublished(String originalId) throws SQLException {
        return copies(originalId, Finder.LIVE, channels());
    }

    List<EventInfo> published(String originalId) throws SQLException {
        return published(originalId, channels());
    }

    List<EventInfo> published(String originalId, List<String> channels) throws SQLException {
        return copies(originalId, List.of(Place.PUBLISHED), channels);
    }

    /** A copy's id depends on the original's source too, so the headers are searched. */
    private List<EventInfo> copies(String originalId, List<Place> places, List<String> channels) throws SQLException {
        if (channels.isEmpty()) {
            return List.of();
        }
        String pattern = Headers.pattern(ORIGINAL_ID, originalId);
        Map<UUID, EventInfo> found = new LinkedHashMap<>();
        for (Place place : places) {
            Conditions conditions = new Conditions()
                    .and("e.channel IN (" + Sql.repeat("?", channels.size()) + ")", channels.toArray())
                    .and("e.headers LIKE ? ESCAPE '!'", pattern);
            if (place == Place.PUBLISHED) {
                conditions.and(
                        "e.published_at >= ?",
                        uuid(originalId).map(Finder::earliest).orElse(Instant.EPOCH));
            }
            String query = place.selectList(sql.syntax())
                    + conditions.where()
                    + sql.syntax().limit(OutboxInspection.MAX_PAGE);
            sql.list(row -> place.row(sql, row).info(), query, conditions.parameters())
                    .forEach(copy -> found.putIfAbsent(copy.id(), copy));
        }
        List<EventInfo> copies = new ArrayList<>(found.values());
        copies.sort(Comparator.comparing(copy -> copy.aggregate().channel()));
        return copies;
    }

    /**
     * The headers to store for a repair. Without its attributes a parked event would reach no consumer method, so they stay
     * unless the repair replaces them, or removes them by an empty value.
     */
    static Map<String, String> repairedHeaders(EventInfo event, Map<String, String> stored, Map<String, String> given) {
        if (!isParked(event)) {
            return given;
        }
        Map<String, String> headers = new TreeMap<>(stored);
        headers.keySet().removeIf(name -> !ParkingChannel.isMetadata(name));
        headers.putAll(given);
        given.forEach((name, value) -> {
            if (value.isEmpty() && ParkingChannel.isMetadata(name)) {
                headers.remove(name);
            }
        });
        return headers;
    }

    /** Damaged headers must not keep an operator from the event. */
    private Map<String, String> headers(UUID id) throws SQLException {
        return Headers.fromDamagedColumn(
                Finder.content(sql, id).flatMap(EventContent::headers).orElse(null));
    }

    /**
     * What to record of an event that is about to be skipped or discarded. Empty if it is no copy or only a request to reprocess, if the tables are too old, or
     * if the record would not identify the producer's event.
     */
    Optional<SkippedCopy> skipped(EventInfo event) throws SQLException {
        if (!isParked(event) || !SkippedCopies.canBeRecorded(sql)) {
            return Optional.empty();
        }
        Map<String, String> headers = headers(event.id());
        Optional<ReceivedEvent.Position> origin = new EventOrder(headers).position();
        boolean identified = !ReprocessRequest.isMarked(headers)
                && headers.containsKey(ORIGINAL_ID)
                && origin.stream()
                        .map(ReceivedEvent.Position::aggregateId)
                        // A producer that knew no tenant has counted under the plain id.
                        .allMatch(id -> id.equals(event.aggregate().id()) || id.equals(event.plainAggregateId()));
        return identified ? Optional.of(new SkippedCopy(event.sequence(), origin)) : Optional.empty();
    }

    /** What the audit records as the id of the event that a copy was made of. Empty for any other event. */
    Optional<String> originId(AggregateKey aggregate, UUID copy) throws SQLException {
        return ParkingChannel.parse(aggregate.channel()).isEmpty()
                ? Optional.empty()
                : originId(headers(copy), aggregate);
    }

    /** Another producer's id may contain the aggregate's, which an erasure would not remove from there. */
    static Optional<String> originId(Map<String, String> headers, AggregateKey aggregate) {
        String plain = QualifiedId.parse(aggregate.id()).plain().toLowerCase(Locale.ROOT);
        return Optional.ofNullable(headers.get(ORIGINAL_ID))
                .filter(id -> id.length() <= ReceivedEvent.MAX_ID && id.indexOf('\0') < 0)
                .filter(id -> uuid(id).isPresent()
                        ? !id.equalsIgnoreCase(plain)
                        : !id.toLowerCase(Locale.ROOT).contains(plain));
    }

    static boolean isParked(EventInfo event) {
        return ParkingChannel.parse(event.aggregate().channel()).isPresent();
    }

    private static ParkedEvent describe(EventInfo copy, Optional<String> originalId) {
        ParkingChannel name = ParkingChannel.parse(copy.aggregate().channel()).orElseThrow();
        return new ParkedEvent(copy, name.channel(), name.consumer(), originalId);
    }

    private static Optional<UUID> uuid(String id) {
        return Optional.of(id).filter(UUID_TEXT.asMatchPredicate()).map(UUID::fromString);
    }

    /** Names copies in a message. */
    static String list(List<EventInfo> copies) {
        return String.join(
                ", ",
                copies.stream()
                        .map(copy -> copy.id() + " on " + copy.aggregate().channel())
                        .toList());
    }
}
