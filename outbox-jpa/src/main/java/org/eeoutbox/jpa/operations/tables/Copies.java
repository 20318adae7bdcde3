package org.eeoutbox.jpa.operations.tables;

import static org.eeoutbox.internal.consumer.ParkingChannel.ORIGINAL_ID;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.ParkedEvent;

/** Decides which rows are parked copies, and finds the copies of an event. */
public record Copies(Sql sql) {

    /**
     * Selects the copies among the rows {@code e}. A name that was cut to length may have lost its separator. An ordinary
     * channel may end like such a name, so {@link #isCopy(String)} has the last word.
     */
    public static final String MAY_BE_COPY = "(e.channel LIKE '%@%' OR e.channel LIKE '%~________')";

    /** Whether a channel holds a consumer's parked copies. */
    public static boolean isCopy(String channel) {
        return ParkingChannel.parse(channel).isPresent();
    }

    public static boolean isCopy(EventInfo event) {
        return isCopy(event.aggregate().channel());
    }

    /** Selects an event's copies among all copies. A copy's id depends on the original's source too, so this reads the headers. */
    public static Fragment of(String originalId) {
        return Fragment.of("headers LIKE ? ESCAPE '!'", Headers.pattern(ORIGINAL_ID, originalId));
    }

    /** The channels of copies that a relay has registered, and those that have events nevertheless. */
    public List<String> channels() throws SQLException {
        Set<String> names = new TreeSet<>(sql.strings("SELECT channel FROM outbox_channel"));
        for (StateTable table : StateTable.LIVE) {
            names.addAll(Scans.distinct(sql, table.tableName(), "channel"));
        }
        return names.stream().filter(Copies::isCopy).toList();
    }

    /** The copy with this id, or else the copies of the event with this id. */
    public List<ParkedEvent> find(String id) throws SQLException {
        EventReader events = new EventReader(sql);
        UUID uuid = EventIds.parse(id).orElse(null);
        LocatedEvent own = uuid == null ? null : events.anywhere(uuid).orElse(null);
        if (own != null && isCopy(own.info())) {
            return List.of(describe(
                    own.info(), Optional.ofNullable(events.headers(own.id()).get(ORIGINAL_ID))));
        }
        List<EventInfo> copies = unpublished(id);
        // Showing an ordinary event must not scan the history.
        if (copies.isEmpty() && own == null) {
            copies = published(id, channels());
        }
        return copies.stream().map(copy -> describe(copy, Optional.of(id))).toList();
    }

    public List<EventInfo> unpublished(String originalId) throws SQLException {
        return read(StateTable.LIVE, channels(), of(originalId));
    }

    public List<EventInfo> published(String originalId, List<String> channels) throws SQLException {
        Instant earliest = EventIds.parse(originalId).map(EventIds::earliest).orElse(Instant.EPOCH);
        return read(List.of(StateTable.PUBLISHED), channels, of(originalId).and("e.published_at >= ?", earliest));
    }

    private List<EventInfo> read(List<StateTable> tables, List<String> channels, Fragment condition)
            throws SQLException {
        if (channels.isEmpty()) {
            return List.of();
        }
        Map<UUID, EventInfo> found = new LinkedHashMap<>();
        for (StateTable table : tables) {
            new EventReader(sql)
                    .list(table, Fragment.in("e.channel", channels).and(condition), "", OutboxInspection.MAX_PAGE)
                    .forEach(copy -> found.putIfAbsent(copy.id(), copy.info()));
        }
        return found.values().stream()
                .sorted(Comparator.comparing(copy -> copy.aggregate().channel()))
                .toList();
    }

    private static ParkedEvent describe(EventInfo copy, Optional<String> originalId) {
        ParkingChannel name = ParkingChannel.parse(copy.aggregate().channel()).orElseThrow();
        return new ParkedEvent(copy, name.channel(), name.consumer(), originalId);
    }

    /** Names the consumers of some copies in a message. */
    public static String consumers(List<EventInfo> copies) {
        return copies.stream()
                .flatMap(copy -> ParkingChannel.parse(copy.aggregate().channel()).stream())
                .map(parked -> "'" + parked.consumer() + "'")
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    /** Names copies in a message. */
    public static String list(List<EventInfo> copies) {
        return copies.stream()
                .map(copy -> copy.id() + " on " + copy.aggregate().channel())
                .collect(Collectors.joining(", "));
    }
}
