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
 * Compares the order of one aggregate's events. Reads a producer's sequence exactly as the inbox does, so that an event
 * is never parked behind a successor that the inbox rejects until this event has been processed.
 *
 * @param headers of the event's parked copy
 */
@NullMarked
public record EventOrder(Map<String, String> headers) {

    /** The headers that identify the producer's counter from which an event has its sequence. */
    private static final List<String> COUNTER = List.of("ce.source", "ce.channel", "ce.subject");

    private static final String TIMESTAMP = "outbox.timestamp";

    /**
     * How much later an event's time may be than its successor's. The time is set at firing and the sequence at commit,
     * so overlapping transactions can invert the times.
     */
    private static final Duration OVERLAP = Duration.ofMinutes(5);

    /**
     * Returns the event's source, aggregate and sequence, as its producer has set them.
     *
     * @return empty if it has no sequence
     */
    public Optional<Position> position() {
        // A dummy id is used, since the position does not depend on the real one, which may be invalid.
        return ReceivedEvent.ofCloudEvent(name -> name.equals("id") ? "any" : headers.get("ce." + name))
                .flatMap(ReceivedEvent::position);
    }

    /**
     * Identifies the producer's counter that has numbered the event, to search for parked copies with comparable
     * sequences.
     *
     * @return the headers that all events of that counter share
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
     * Checks whether this event first arrived before another, which makes it a redelivery. A lower sequence or offset
     * alone is no proof, since counters and topics can start again, so the other evidence must agree.
     *
     * @param other another event
     * @return whether this event's sequence or Kafka offset is lower, and its offset or time does not contradict that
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
