package org.eeoutbox.internal.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxMessage;
import org.jspecify.annotations.NullMarked;

/**
 * The two parts of a parking channel's name, such as {@code orders@billing}. {@link Parking#channel} may have shortened
 * either.
 *
 * @param channel as {@code @Incoming} names it
 * @param consumer whose events are parked there
 */
@NullMarked
public record ParkingChannel(String channel, String consumer) {

    /** The header with the id under which a parked event was received. */
    public static final String ORIGINAL_ID = "ce.id";

    /**
     * The header that names the consumer method for a parked event. A copy without this header only preserves its
     * aggregate's order.
     */
    public static final String METHOD = "outbox.method";

    /**
     * The header with a failure from before an event was parked. The copy's first delivery reports that failure instead
     * of calling the consumer.
     */
    public static final String FAILURE = "outbox.failure";

    /**
     * The {@code format} of some stored copies whose headers exceed {@link OutboxMessage#MAX_HEADERS}. It is read like
     * an ordinary row, and no longer written.
     */
    public static final int LONG_HEADERS_FORMAT = 4;

    /** How much of a shortened name precedes its hash. */
    private static final int KEPT_LENGTH = OutboxMessage.MAX_CHANNEL - 9;

    private static final Pattern SHORTENED = Pattern.compile("(?s)(.{" + KEPT_LENGTH + "})(~\\p{XDigit}{8})");

    /**
     * Splits a parking channel's name into the original channel and the consumer.
     *
     * @param name of any channel
     * @return empty if the channel does not hold a consumer's parked events
     */
    public static Optional<ParkingChannel> parse(String name) {
        int separator = name.indexOf(Parking.SEPARATOR);
        if (separator > 0) {
            return Optional.of(new ParkingChannel(name.substring(0, separator), name.substring(separator + 1)));
        }
        Matcher shortened = SHORTENED.matcher(name);
        return shortened.matches()
                ? Optional.of(new ParkingChannel(shortened.group(1), shortened.group(2)))
                : Optional.empty();
    }

    /**
     * Checks whether a channel is the parking channel of a given incoming channel and consumer.
     *
     * @param name of any channel
     * @param incoming the unshortened name of the incoming channel; empty for any
     * @param consumer a consumer's whole name; empty for any
     * @return whether the channel matches both filters
     */
    public static boolean holds(String name, Optional<String> incoming, Optional<String> consumer) {
        ParkingChannel parts = parse(name).orElse(null);
        if (parts == null) {
            return false;
        }
        if (consumer.isPresent()) {
            return Parking.channel(incoming.orElse(parts.channel), consumer.get())
                    .equals(name);
        }
        return incoming.isEmpty() || isOf(name, incoming.get());
    }

    /**
     * Checks whether a channel is a parking channel of a given incoming channel. No events are parked from a parking
     * channel such as {@code orders@billing}, so passing that as {@code incoming} never matches another consumer's.
     *
     * @param name of any channel
     * @param incoming a channel's whole name
     * @return whether it holds parked events that were received on that channel
     */
    public static boolean isOf(String name, String incoming) {
        String prefix = incoming + Parking.SEPARATOR;
        Matcher shortened = SHORTENED.matcher(name);
        return name.startsWith(prefix)
                || (shortened.matches() && parse(incoming).isEmpty() && prefix.startsWith(shortened.group(1)));
    }

    /**
     * Finds a channel's parking channels, without testing every name.
     *
     * @param <T> what is known about each channel
     * @param channels by name, in their natural order
     * @param incoming a channel's whole name
     * @return the values of those for which {@link #isOf} holds
     */
    public static <T> List<T> allOf(SortedMap<String, T> channels, String incoming) {
        String whole = incoming + Parking.SEPARATOR;
        String prefix = whole.substring(0, Math.min(whole.length(), KEPT_LENGTH));
        List<T> found = new ArrayList<>();
        for (Map.Entry<String, T> each : channels.tailMap(prefix).entrySet()) {
            if (!each.getKey().startsWith(prefix)) {
                break;
            }
            if (isOf(each.getKey(), incoming)) {
                found.add(each.getValue());
            }
        }
        return found;
    }

    /**
     * Distinguishes the headers that parking has added to an event from the producer's.
     *
     * @param header a name
     * @return whether it holds a CloudEvents attribute or a detail of the broker's record
     */
    public static boolean isMetadata(String header) {
        return header.startsWith("ce.") || header.startsWith("outbox.");
    }
}
