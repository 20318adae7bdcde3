package org.eeoutbox.internal.consumer;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the events of one aggregate. It reads a producer's sequence as the inbox does, so that parking never keeps an event
 * behind one that the inbox makes wait for it.
 *
 * @param headers of the event's parked copy
 */
@NullMarked
public record EventOrder(Map<String, String> headers) {

    /** The headers that say whose sequence an event has. */
    private static final List<String> COUNTER = List.of("ce.source", "ce.channel", "ce.subject");

    private static final String TIMESTAMP = "outbox.timestamp";

    /** An event has its time from its firing and its sequence from its commit, so overlapping transactions invert the times. */
    private static final Duration OVERLAP = Duration.ofMinutes(5);

    /**
     * Finds where its producer has placed the event.
     *
     * @return empty if it has no sequence
     */
    public Optional<Position> position() {
        // The id does not matter here, and may be invalid.
        return ReceivedEvent.ofCloudEvent(name -> name.equals("id") ? "any" : headers.get("ce." + name))
                .flatMap(ReceivedEvent::position);
    }

    /**
     * Narrows a search for comparable copies.
     *
     * @return headers that they have too
     */
    public Map<String, String> counter() {
        Map<String, String> counter = new TreeMap<>(headers);
        counter.keySet().retainAll(COUNTER);
        return counter;
    }

    /**
     * Compares by the producer's sequence.
     *
     * @param other another event
     * @return whether one counter has numbered both, and this one first
     */
    public boolean precedes(EventOrder other) {
        return bySequence(other).orElse(false);
    }

    /**
     * Recognises the redelivery of an earlier event. One number alone does not prove that, since counters and topics can start
     * again, so the time must agree with it.
     *
     * @param other another event
     * @return whether its sequence or its Kafka offset is lower, and nothing says otherwise
     */
    public boolean arrivedBefore(EventOrder other) {
        Optional<Boolean> sequence = bySequence(other);
        Optional<Boolean> offset = byOffset(other);
        if (sequence.isEmpty()) {
            return offset.orElse(false)
                    && !isLess(other.number(TIMESTAMP), number(TIMESTAMP)).orElse(false);
        }
        Optional<Instant> latest = other.time().map(time -> time.plus(OVERLAP));
        return sequence.get() && offset.orElseGet(() -> !isLess(latest, time()).orElse(false));
    }

    private Optional<Boolean> bySequence(EventOrder other) {
        return position()
                .flatMap(mine -> other.position()
                        .filter(theirs -> mine.source().equals(theirs.source())
                                && mine.aggregateType().equals(theirs.aggregateType())
                                && mine.aggregateId().equals(theirs.aggregateId()))
                        .map(theirs -> mine.sequence() < theirs.sequence()));
    }

    private Optional<Boolean> byOffset(EventOrder other) {
        boolean samePartition = Stream.of("outbox.topic", "outbox.partition")
                .allMatch(name -> Objects.equals(headers.get(name), other.headers.get(name)));
        return samePartition ? isLess(number("outbox.offset"), other.number("outbox.offset")) : Optional.empty();
    }

    private static <T extends Comparable<T>> Optional<Boolean> isLess(Optional<T> one, Optional<T> other) {
        return one.flatMap(first -> other.map(second -> first.compareTo(second) < 0));
    }

    private Optional<Long> number(String header) {
        return Optional.ofNullable(headers.get(header))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    /**
     * When the event was fired.
     *
     * @return empty if its producer has given no valid time
     */
    public Optional<Instant> time() {
        try {
            return Optional.ofNullable(headers.get("ce.time"))
                    .map(text -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
