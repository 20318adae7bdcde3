package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.store.copies.ConsumerTable;
import org.jspecify.annotations.Nullable;

/**
 * Finds the consumers of a channel. From schema version 6, relays register those that they can call. Otherwise only a consumer
 * that parks shows its channel.
 */
final class Subscriptions {

    private static final String TABLE = "outbox_consumer";

    /** {@code types} has one on each line, and is null if they are unknown or the consumer takes any. */
    private record Registered(
            String channel,
            String consumer,
            boolean idempotent,
            Instant seenAt,
            @Nullable String types) {

        boolean mayTake(String type) {
            return types == null || ("\n" + types + "\n").contains("\n" + type + "\n");
        }
    }

    private final EventLookup lookup;
    private final List<Registered> registered;

    Subscriptions(EventLookup lookup) throws SQLException {
        this.lookup = lookup;
        String types = lookup.session().hasVersion(ConsumerTable.TYPES_VERSION)
                ? "CASE WHEN types_seen_at = seen_at THEN types END"
                : "NULL";
        this.registered = !lookup.session().hasVersion(ConsumerTable.SCHEMA_VERSION)
                ? List.of()
                : lookup.list(
                        TABLE,
                        row -> new Registered(
                                row.getString("channel"),
                                row.getString("consumer"),
                                row.getBoolean("idempotent"),
                                Objects.requireNonNull(lookup.sql().instant(row, "seen_at")),
                                row.getString("types")),
                        Fragment.of(
                                "SELECT channel, consumer, idempotent, seen_at, " + types + " AS types FROM " + TABLE));
    }

    /** The consumers of some incoming channels, without those that were known to be gone at a time. */
    Set<String> of(Set<String> channels, Instant time) throws SQLException {
        Set<String> consumers = new TreeSet<>();
        for (String name : lookup.registeredChannels()) {
            if (ParkingChannel.parse(name)
                    .filter(parts -> channels.contains(parts.channel()))
                    .isPresent()) {
                consumers.add(consumerOf(name));
            }
        }
        List<Registered> known = registered.stream()
                .filter(each -> channels.contains(each.channel()))
                .toList();
        known.forEach(each -> consumers.remove(each.consumer()));
        known.stream()
                .filter(each -> each.seenAt().plus(ConsumerTable.VALIDITY).isAfter(time))
                .forEach(each -> consumers.add(each.consumer()));
        return consumers;
    }

    /** Whether a relay has registered a channel's consumers, so that it has no others. */
    boolean areComplete(String channel) {
        return registered.stream().anyMatch(each -> each.channel().equals(channel));
    }

    /** Whether a consumer is known not to take a type from any of some incoming channels. */
    boolean ignores(String consumer, Set<String> channels, String type) {
        List<Registered> own = registered.stream()
                .filter(each -> each.consumer().equals(consumer) && channels.contains(each.channel()))
                .toList();
        return !own.isEmpty() && own.stream().noneMatch(each -> each.mayTake(type));
    }

    /** Whether a consumer is known to leave no keys. */
    boolean lacksInbox(String consumer) {
        List<Registered> own = registered.stream()
                .filter(each -> each.consumer().equals(consumer))
                .toList();
        return !own.isEmpty() && own.stream().noneMatch(Registered::idempotent);
    }

    /** The consumer of a channel of parked copies, whose name may have been cut to length. */
    String consumerOf(String channel) throws SQLException {
        ParkingChannel parts = ParkingChannel.parse(channel).orElseThrow();
        return Stream.concat(registered.stream().map(Registered::consumer), lookup.consumers().stream())
                .filter(consumer -> Parking.channel(parts.channel(), consumer).equals(channel))
                .findFirst()
                .orElse(parts.consumer());
    }
}
