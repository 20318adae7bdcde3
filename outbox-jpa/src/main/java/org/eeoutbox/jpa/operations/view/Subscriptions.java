package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory.Entry;

/**
 * Finds the consumers of a channel. Relays register those that they can call. Otherwise only a consumer
 * that parks shows its channel.
 */
final class Subscriptions {

    private final EventLookup lookup;
    private final List<Entry> registered;
    private final Map<String, List<Entry>> byName;
    private final Map<String, String> consumerByChannel = new HashMap<>();

    Subscriptions(EventLookup lookup) throws SQLException {
        this.lookup = lookup;
        this.registered = lookup.read(
                "outbox_consumer", () -> lookup.session().consumers().ofRelays());
        this.byName = registered.stream().collect(Collectors.groupingBy(Entry::name));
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
        List<Entry> known = registered.stream()
                .filter(each -> channels.contains(each.channel()))
                .toList();
        known.forEach(each -> consumers.remove(each.name()));
        known.stream()
                .filter(each -> Liveness.consumerRuns(each.seenAt(), time))
                .forEach(each -> consumers.add(each.name()));
        return consumers;
    }

    /** Whether a relay has registered a channel's consumers, so that it has no others. */
    boolean areComplete(String channel) {
        return registered.stream().anyMatch(each -> each.channel().equals(channel));
    }

    /** Whether a consumer is known not to take a type from any of some incoming channels. */
    boolean ignores(String consumer, Set<String> channels, String type) {
        boolean known = false;
        for (Entry each : byName.getOrDefault(consumer, List.of())) {
            if (channels.contains(each.channel())) {
                if (each.mayTake(type)) {
                    return false;
                }
                known = true;
            }
        }
        return known;
    }

    /** Whether a relay has had a consumer, or may have. */
    boolean mayBeTyped(String consumer) {
        return !lookup.canRead("outbox_consumer") || byName.containsKey(consumer);
    }

    /** Whether a consumer is known to leave no keys. */
    boolean lacksInbox(String consumer) {
        List<Entry> own = byName.getOrDefault(consumer, List.of());
        return !own.isEmpty() && own.stream().noneMatch(Entry::idempotent);
    }

    /** The consumer of a channel of parked copies, whose name may have been cut to length. */
    String consumerOf(String channel) throws SQLException {
        String consumer = consumerByChannel.get(channel);
        if (consumer == null) {
            consumer = findConsumerOf(channel);
            consumerByChannel.put(channel, consumer);
        }
        return consumer;
    }

    private String findConsumerOf(String channel) throws SQLException {
        ParkingChannel parts = ParkingChannel.parse(channel).orElseThrow();
        return Stream.concat(registered.stream().map(Entry::name), lookup.consumers().stream())
                .filter(consumer -> Parking.channel(parts.channel(), consumer).equals(channel))
                .findFirst()
                .orElse(parts.consumer());
    }
}
