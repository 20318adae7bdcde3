package org.eeoutbox.internal.consumer;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.jspecify.annotations.NullMarked;

/**
 * An operator's request that one consumer process an event again. This is a stored format.
 *
 * <p>A request is an unordered event on the consumer's {@linkplain Parking#channel parking channel}, with the content
 * of either a parked copy or the producer's own row. A header marks it, and it has a row format of its own.
 *
 * <p>If the consumer does not park, that channel has no health details, and gets its gauges at a node's next start.
 * Unless the consumer's {@code order} is {@code ignore}, a request does not overlap with its other calls for that
 * aggregate. If a consumer without {@code @Idempotent} has no method for the event's type, the request waits as
 * {@code unknown-type}.
 */
@NullMarked
public final class ReprocessRequest {

    /** The header that marks a request to reprocess. Its value is the request's id. */
    public static final String HEADER = "outbox.reprocess";

    /** The value of the {@code format} column for an unfinished request to reprocess. */
    public static final int FORMAT = 2;

    /**
     * The {@code format} of a request for a missed event that is kept in order, and that takes no effect if a broker
     * has delivered the event meanwhile.
     */
    public static final int CATCH_UP_FORMAT = 3;

    /** Ends the stored error of a parked copy that waits for such a request. The status recognises it. */
    public static final String BEHIND_CATCH_UP = "A catch-up has yet to deliver an earlier event of its aggregate.";

    /**
     * The header that preserves the original event's time, sequence and previous sequence, since a request has other
     * values in those columns.
     */
    private static final String ROW = "outbox.row";

    /** The header that marks a request for an event that the consumer has missed. */
    private static final String MISSED = "outbox.missed";

    /** The value of {@link #MISSED} once the aggregate has continued without the event. It is no longer than "true", so it always fits. */
    private static final String SKIPPED = "skip";

    /** The value of {@link #MISSED} once the request was quarantined, with its aggregate waiting for it. */
    private static final String HELD = "hold";

    /** The value of {@link #MISSED} if an earlier event of the aggregate was parked when the request was stored. */
    private static final String AFTER_PARKED = "after-parked";

    private static final Set<String> OWN = Set.of(HEADER, ROW, MISSED, ParkingChannel.ORIGINAL_ID);

    private ReprocessRequest() {}

    /**
     * Names the inbox key by which a request takes effect once.
     *
     * @param request its id
     * @return a key that differs from the event's own
     */
    public static String inboxKey(UUID request) {
        return "reprocess:" + request;
    }

    /**
     * Distinguishes a request to reprocess from a parked copy.
     *
     * @param headers of a row on a consumer's channel
     * @return whether it is a request
     */
    public static boolean isMarked(Map<String, String> headers) {
        return headers.containsKey(HEADER);
    }

    /**
     * Builds a request from a parked copy, or from an earlier request.
     *
     * @param request its id
     * @param copy the headers of that row
     * @return the request's headers
     */
    public static Map<String, String> ofCopy(UUID request, Map<String, String> copy) {
        Map<String, String> headers = new TreeMap<>(copy);
        headers.remove(ParkingChannel.FAILURE);
        headers.remove(MISSED);
        headers.put(HEADER, request.toString());
        return headers;
    }

    /**
     * Builds a request from the producer's row.
     *
     * @param request its id
     * @param event as it was published
     * @return the request's headers
     */
    public static Map<String, String> ofEvent(UUID request, OutboxEvent event) {
        Map<String, String> headers = new TreeMap<>(event.message().headers());
        StringBuilder row = new StringBuilder(event.occurredAt().toString());
        event.sequence()
                .ifPresent(sequence -> row.append(' ')
                        .append(sequence)
                        .append(' ')
                        .append(event.previousSequence().orElse(0)));
        headers.remove(MISSED);
        headers.put(ROW, row.toString());
        headers.put(ParkingChannel.ORIGINAL_ID, event.id().toString());
        headers.put(HEADER, request.toString());
        return headers;
    }

    /**
     * Builds a request for an event that the consumer has missed. The event's own inbox key decides whether it takes effect. Releases
     * up to 8 use the request's key instead, so it must not be stored for an event whose key the inbox has.
     *
     * @param request its id
     * @param event as it was published
     * @return the request's headers
     */
    public static Map<String, String> ofMissed(UUID request, OutboxEvent event) {
        Map<String, String> headers = ofEvent(request, event);
        headers.put(MISSED, "true");
        return headers;
    }

    /** Returns the headers of a request for a missed event that has to wait for earlier, parked events of its aggregate. */
    public static Map<String, String> ofMissedAfterParked(UUID request, OutboxEvent event) {
        Map<String, String> headers = ofEvent(request, event);
        headers.put(MISSED, AFTER_PARKED);
        return headers;
    }

    /** Whether a request has the headers of {@link #ofMissedAfterParked}. */
    public static boolean mayFollowParked(Map<String, String> headers) {
        return AFTER_PARKED.equals(headers.get(MISSED));
    }

    /**
     * Checks whether a row asks to process an event even if the inbox has it. Neither a parked copy nor a request for a
     * missed event does.
     *
     * @param headers of a row on a consumer's channel
     * @return whether the row has an {@linkplain #inboxKey inbox key} of its own
     */
    public static boolean repeatsEffect(Map<String, String> headers) {
        return isMarked(headers) && !headers.containsKey(MISSED);
    }

    /**
     * Checks whether a row is a request for a missed event that the later ones of its aggregate must wait for.
     *
     * @param headers of a row on a consumer's channel
     * @return false for an event that is unordered or was skipped
     */
    public static boolean keepsOrder(Map<String, String> headers) {
        return isMarked(headers)
                && !headers.getOrDefault(MISSED, SKIPPED).equals(SKIPPED)
                && sequence(headers).isPresent();
    }

    /**
     * Marks a request for a missed event that is being quarantined.
     *
     * @param request the request's headers
     * @param hold whether its aggregate waits for it, rather than continuing without it
     * @return its new headers
     */
    public static Map<String, String> quarantined(Map<String, String> request, boolean hold) {
        Map<String, String> headers = new TreeMap<>(request);
        headers.put(MISSED, hold ? HELD : SKIPPED);
        return headers;
    }

    /**
     * Tells whether {@link #quarantined} has marked a request as one to wait for.
     *
     * @param headers the request's
     * @return false also if release 10 or 11 has quarantined it
     */
    public static boolean isHeld(Map<String, String> headers) {
        return HELD.equals(headers.get(MISSED));
    }

    /**
     * Restores the event that {@link #ofEvent} was given.
     *
     * @param request a row on a consumer's channel
     * @param channel the event's original channel
     * @return empty unless the row is a request that repeats the producer's row
     */
    public static Optional<OutboxEvent> event(OutboxEvent request, String channel) {
        OutboxMessage stored = request.message();
        String row = stored.headers().get(ROW);
        if (row == null) {
            return Optional.empty();
        }
        String[] columns = row.split(" ", -1);
        boolean ordered = columns.length == 3;
        OutboxMessage.Builder message = OutboxMessage.about(stored.aggregateType(), stored.aggregateId())
                .channel(channel)
                .type(stored.type())
                .version(stored.version())
                .contentType(stored.contentType());
        stored.payload().ifPresent(message::payload);
        stored.headers().forEach((name, value) -> {
            if (!OWN.contains(name)) {
                message.header(name, value);
            }
        });
        return Optional.of(new OutboxEvent(
                UUID.fromString(stored.headers().getOrDefault(ParkingChannel.ORIGINAL_ID, "")),
                (ordered ? message : message.unordered()).build(),
                ordered ? OptionalLong.of(Long.parseLong(columns[1])) : OptionalLong.empty(),
                ordered ? OptionalLong.of(Long.parseLong(columns[2])) : OptionalLong.empty(),
                Instant.parse(columns[0]),
                request.shard(),
                request.position()));
    }

    /**
     * Reads the sequence of the event that {@link #ofEvent} was given.
     *
     * @param headers of a row on a consumer's channel
     * @return empty unless the row is a request that repeats the producer's row of an ordered event
     */
    public static Optional<String> sequence(Map<String, String> headers) {
        String[] columns = headers.getOrDefault(ROW, "").split(" ", -1);
        return columns.length == 3 ? Optional.of(columns[1]) : Optional.empty();
    }
}
