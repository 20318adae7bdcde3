package org.eeoutbox.relay.engine;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Where the events of one store go. Thread-safe.
 *
 * @param byChannel is asked once for each channel
 * @param consumers those that have a channel of their own, for parked events and requests to reprocess
 * @param types the event types that each of them takes, unless it takes any
 * @param namesWithoutInbox the other names that each of them would have without {@code @Idempotent}
 * @param whyKept tells why this relay must leave an event where it is, if it must; may block
 */
@NullMarked
public record Destinations(
        Function<String, Destination> byChannel,
        List<ServedConsumer> consumers,
        Map<ServedConsumer, Set<String>> types,
        Map<ServedConsumer, Set<String>> namesWithoutInbox,
        Function<Claimed, Optional<Kept>> whyKept) {

    /** Destinations whose consumers would have no other names without {@code @Idempotent}. */
    public Destinations(
            Function<String, Destination> byChannel,
            List<ServedConsumer> consumers,
            Map<ServedConsumer, Set<String>> types,
            Function<Claimed, Optional<Kept>> whyKept) {
        this(byChannel, consumers, types, Map.of(), whyKept);
    }

    /** Destinations whose consumers may take any type. */
    public Destinations(
            Function<String, Destination> byChannel,
            List<ServedConsumer> consumers,
            Function<Claimed, Optional<Kept>> whyKept) {
        this(byChannel, consumers, Map.of(), whyKept);
    }

    /**
     * Why an event is left to another deployment, or to the relay of another store.
     *
     * @param kind stored with the reason if the event has to be postponed, such as {@code unknown-type}
     * @param report runs when nobody else has taken the event for some seconds
     */
    public record Kept(String kind, String reason, Runnable report) {}

    /** Destinations that take every event of their channel. */
    public static Destinations of(Map<String, ? extends Destination> byChannel) {
        return new Destinations(
                channel -> requireNonNull(byChannel.get(channel), channel), List.of(), event -> Optional.empty());
    }

    /** One destination for all channels. */
    public static Destinations all(Destination destination) {
        return new Destinations(channel -> destination, List.of(), event -> Optional.empty());
    }

    /**
     * Returns these destinations with a further check that can leave an event unpublished. The new check runs first.
     */
    public Destinations keeping(Function<Claimed, Optional<Kept>> first) {
        return new Destinations(
                byChannel,
                consumers,
                types,
                namesWithoutInbox,
                event -> first.apply(event).or(() -> whyKept.apply(event)));
    }
}
