package org.eeoutbox.relay;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Names events and channels in the log as their producers and consumers know them. A parked copy is named as its event.
 *
 * @param withAggregate whether an event's name has its aggregate's id, which an erasure cannot remove from a log
 */
@NullMarked
public record EventNames(boolean withAggregate) {

    /** Without the aggregate's id. */
    public static final EventNames DEFAULT = new EventNames(false);

    /** Other producers' attributes must not flood the log, nor crowd each other out of a name. */
    private static final int MAX_PART = 140;

    public static EventNames read(ConfigReader config) {
        return new EventNames(config.get(Setting.LOG_AGGREGATE_ID).flag());
    }

    /**
     * Describes a received event for the log, such as {@code 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 (order.placed,
     * sequence 3)}.
     */
    public String of(EventMetadata event) {
        return name(
                event.attribute("id").orElse("without id"),
                event.attribute("type"),
                event.attribute("sequence"),
                event.aggregateId());
    }

    /** Describes a stored event for the log. A parked copy is shown with its original's id and sequence. */
    public String of(OutboxEvent row) {
        OutboxMessage message = row.message();
        Map<String, String> headers = message.headers();
        boolean copy = ParkingChannel.parse(row.channel()).isPresent();
        return name(
                idOf(row),
                Optional.of(message.type()),
                copy
                        ? Optional.ofNullable(headers.get("ce.sequence")).or(() -> ReprocessRequest.sequence(headers))
                        : row.sequence().stream().mapToObj(Long::toString).findFirst(),
                Optional.of(headers.getOrDefault("ce.subject", message.aggregateId())));
    }

    /** The event's own id. Only a message that came without one goes by that of its copy. */
    public static String idOf(OutboxEvent row) {
        return ParkingChannel.parse(row.channel())
                .map(any -> row.message().headers().get(ParkingChannel.ORIGINAL_ID))
                .orElseGet(row.id()::toString);
    }

    private String name(String id, Optional<String> type, Optional<String> sequence, Optional<String> aggregate) {
        String details = Stream.of(
                        type,
                        sequence.map(number -> "sequence " + number),
                        aggregate.filter(any -> withAggregate).map(name -> "aggregate " + name))
                .flatMap(Optional::stream)
                .map(EventNames::shortened)
                .collect(Collectors.joining(", "));
        return shortened(id) + (details.isEmpty() ? "" : " (" + details + ")");
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_PART));
    }

    /** The channel that the events of one of the relay's channels were fired or received on. */
    public static String origin(String channel) {
        return ParkingChannel.parse(channel).map(ParkingChannel::channel).orElse(channel);
    }

    /** One of the relay's channels in quotes, such as {@code 'orders'} or {@code 'orders' (parked for 'billing')}. */
    public static String channel(String channel) {
        return "'" + origin(channel) + "'"
                + ParkingChannel.parse(channel)
                        .map(parked -> " (parked for '" + parked.consumer() + "')")
                        .orElse("");
    }
}
