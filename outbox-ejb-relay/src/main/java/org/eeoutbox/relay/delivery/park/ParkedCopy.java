package org.eeoutbox.relay.delivery.park;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.payload.HeapLimit;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.relay.delivery.route.Aggregates;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;

/**
 * Turns a received event into a message of the outbox, and back. This is a stored format.
 *
 * <p>The payload stays as it was received, and so do most headers. A CloudEvents attribute becomes the header
 * {@code ce.<name>}, and a detail of the broker's record {@code outbox.<name>}. A header or attribute whose name the outbox
 * does not allow becomes {@code outbox.header.<n>} or {@code outbox.attribute.<n>}, with the URL-encoded name, an equals sign
 * and the value. The copy of a tenant's event is stored as that tenant's, in the form of {@link QualifiedId}.
 *
 * <p>A copy can have these further headers:
 *
 * <ul>
 *   <li>{@code outboxtenant} has the event's tenant, also a derived one. The delivery reads {@code ce.outboxtenant}.
 *   <li>{@code outbox.key}, {@code outbox.topic}, {@code outbox.partition}, {@code outbox.offset} and {@code
 *       outbox.timestamp} describe a Kafka record. A binary key is in {@code outbox.key.base64}.
 *   <li>{@code outbox.raw.<n>} has a Kafka header that is binary, repeated or without a value: its name, a colon and Base64.
 *   <li>{@code outbox.method} names the method for the event. A version of the consumer without it leaves the copy to one
 *       that has it, unless it is known that the copy has had no call and that the method is gone.
 *   <li>{@code outbox.taken-by} instead names another consumer that has received the event. The copy only preserves the
 *       order.
 *   <li>{@code outbox.unknown-to} instead lists the channel's consumers, if the event has no type or none of them matches
 *       it.
 *   <li>{@code outbox.failure} has a permanent failure, a wait or the mark of an event without a call, as a {@link RecordedFailure}.
 *   <li>{@code outbox.reprocess} and {@code outbox.row} mark an operator's request to reprocess an event.
 * </ul>
 *
 * <p>A copy is an ordinary event on a channel such as {@code orders@billing}. It has an id of its own, but consumers,
 * the inbox and operators use the original's. Consumers of one name share their copies, also across applications on the
 * same tables.
 *
 * <p>With {@code unknown-types=fail}, an event that no method matches is parked for every consumer. If a consumer with
 * a new name is added for it and the copies are republished, it may get the event once for each copy, and after later
 * events.
 */
public final class ParkedCopy {

    private static final String ATTRIBUTE = "ce.";
    private static final String OWN = "outbox.";
    private static final String ESCAPED_HEADER = OWN + "header.";
    private static final String ESCAPED_ATTRIBUTE = OWN + "attribute.";

    /** The header that names the consumer method for a parked event. */
    public static final String METHOD = ParkingChannel.METHOD;

    /**
     * The value of {@link #METHOD} or {@link #TAKEN_BY} in a copy that a node has parked for another node's consumer. If
     * no node has a method for it before its first call, it is treated like a new event of its type.
     */
    public static final String FOR_OTHER_NODE = "*";

    /**
     * The header that names another consumer that accepts the event. A copy with this header only preserves its
     * aggregate's order.
     */
    public static final String TAKEN_BY = OWN + "taken-by";

    /** The header that lists the {@link #names} of the channel's consumers if none of them accepts the event. */
    public static final String UNKNOWN_TO = OWN + "unknown-to";

    /** The header that stores a {@link RecordedFailure}. Consumers do not see it. */
    static final String FAILURE = ParkingChannel.FAILURE;

    private static final String CONTENT_TYPE = "content-type";
    private static final String DATA_CONTENT_TYPE = "datacontenttype";
    private static final String NO_CONTENT_TYPE = "application/octet-stream";
    private static final Pattern PLAIN_HEADER = Pattern.compile(
            "(?!ce[._]|outbox\\.|" + TenantNames.ATTRIBUTE + "$|(?i:content-type)$)[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    private static final Pattern PLAIN_ATTRIBUTE = Pattern.compile("[A-Za-z0-9._-]{1,90}");
    private static final Pattern DETAIL = Pattern.compile(Pattern.quote(OWN) + "(" + BrokerRecord.DETAILS + ")");

    private ParkedCopy() {}

    /**
     * Builds the parked copy of an event. Throws an {@link OutboxMessageException} if the event cannot be stored whole.
     *
     * @param purpose the header {@link #METHOD}, {@link #TAKEN_BY} or {@link #UNKNOWN_TO}
     */
    public static OutboxMessage of(String channel, Envelope event, Map.Entry<String, String> purpose) {
        return of(channel, event, Aggregates.ofCopy(event.metadata()), purpose);
    }

    /**
     * Builds the parked copy of an event for a given aggregate's queue. Throws an {@link OutboxMessageException} if the
     * event cannot be stored whole.
     */
    public static OutboxMessage of(
            String channel, Envelope event, Aggregate aggregate, Map.Entry<String, String> purpose) {
        EventMetadata metadata = event.metadata();
        Map<String, String> attributes = new TreeMap<>(metadata.attributes());
        Map<String, String> headers = new TreeMap<>(metadata.headers());
        String contentType = metadata.attribute(DATA_CONTENT_TYPE)
                .or(() -> metadata.header(CONTENT_TYPE))
                .filter(type -> Aggregates.fits(type, OutboxMessage.MAX_CONTENT_TYPE))
                .orElse(NO_CONTENT_TYPE);
        attributes.remove(DATA_CONTENT_TYPE, contentType);
        headers.remove(CONTENT_TYPE, contentType);
        attributes.forEach((name, value) -> headers.remove("ce_" + name, value));
        OutboxMessage.Builder message = OutboxMessage.about(aggregate.type(), aggregate.id())
                .channel(channel)
                .contentType(contentType)
                .type(metadata.attribute("type")
                        .filter(type -> Aggregates.fits(type, OutboxMessage.MAX_TYPE))
                        .orElse("unknown"))
                .version(metadata.attribute("schemaversion")
                        .filter(text -> text.matches("[1-9][0-9]{0,8}"))
                        .map(Integer::valueOf)
                        .orElse(1));
        Optional<String> tenant =
                metadata.tenant().filter(name -> TenantNames.whyInvalid(name).isEmpty());
        tenant.ifPresent(name -> headers.remove(TenantNames.ATTRIBUTE, name));
        write(message, attributes, PLAIN_ATTRIBUTE, ATTRIBUTE, ESCAPED_ATTRIBUTE);
        write(message, headers, PLAIN_HEADER, "", ESCAPED_HEADER);
        tenant.ifPresent(name -> message.extension(TenantNames.ATTRIBUTE, name));
        message.header(purpose.getKey(), purpose.getValue());
        BrokerRecord.detailsOf(metadata).forEach((name, value) -> message.header(OWN + name, encodable(value)));
        if (event.payload() instanceof byte[] payload) {
            HeapLimit.PARK.check(payload);
            SharedPayload.set(message, payload);
        } else if (event.payload() != null) {
            throw new OutboxMessageException(
                    "The connector delivered a " + event.payload().getClass().getName()
                            + ", which cannot be stored. Configure the channel to deliver bytes.");
        }
        return (Aggregates.ordering(metadata).isPresent() ? message : message.unordered()).build();
    }

    /**
     * Turns the copy of a scheduled event into a delayed event that is already due, so that the relay keeps it in order
     * as it does the original.
     */
    public static OutboxMessage inTurn(OutboxMessage copy) {
        return copy.toBuilder().availableAt(Instant.EPOCH).build();
    }

    public static String names(Collection<String> consumers) {
        return consumers.stream().map(name -> URLEncoder.encode(name, UTF_8)).collect(Collectors.joining(","));
    }

    /**
     * Whether a consumer may still need a copy's event, because it was added after the event was parked as of an
     * unknown type. A copy from an earlier release does not record whether any consumer accepted the event, and counts
     * only with {@code unknown-types=fail}.
     */
    public static boolean mayBeOwedTo(OutboxMessage copy, String consumer, boolean unknownTypesFail) {
        Map<String, String> headers = copy.headers();
        if (headers.containsKey(METHOD) || headers.containsKey(TAKEN_BY)) {
            return false;
        }
        String others = headers.get(UNKNOWN_TO);
        return others == null ? unknownTypesFail : !List.of(others.split(",")).contains(names(List.of(consumer)));
    }

    /** Readdresses a parked copy to another consumer's parking channel and method, and clears its recorded failure. */
    public static OutboxMessage forAnother(OutboxMessage copy, String channel, String method) {
        OutboxMessage.Builder other = copy.toBuilder().channel(channel).header(METHOD, method);
        return (copy.headers().containsKey(FAILURE) ? other.header(FAILURE, "") : other).build();
    }

    private static void write(
            OutboxMessage.Builder message,
            Map<String, String> values,
            Pattern plain,
            String prefix,
            String escapedPrefix) {
        int escaped = 0;
        for (Map.Entry<String, String> each : values.entrySet()) {
            if (plain.matcher(each.getKey()).matches()) {
                message.header(prefix + each.getKey(), encodable(each.getValue()));
            } else {
                message.header(
                        escapedPrefix + ++escaped,
                        URLEncoder.encode(each.getKey(), UTF_8) + '=' + encodable(each.getValue()));
            }
        }
    }

    /** Replaces unpaired surrogates, which a JMS property can contain and UTF-8 cannot encode. */
    private static String encodable(String text) {
        return Utf8.canEncode(text) ? text : new String(text.getBytes(UTF_8), UTF_8);
    }

    /**
     * Restores the received event from its parked copy, with any repairs by an operator.
     *
     * @param followsSkip whether to remove the previous sequence, so that the inbox does not wait for a skipped
     *     predecessor
     */
    public static Envelope restore(OutboxMessage copy, boolean followsSkip) {
        Map<String, String> stored = new HashMap<>(copy.headers());
        stored.remove(FAILURE);
        stored.remove(ReprocessRequest.HEADER);
        if (followsSkip) {
            stored.remove(ATTRIBUTE + "previoussequence");
        }
        return new Envelope(metadata(stored, copy.contentType()), copy.payload().orElse(null));
    }

    /** Returns the tenant of a parked copy's event, if it names one. */
    public static Optional<String> tenant(OutboxMessage copy) {
        return Optional.ofNullable(copy.headers().get(ATTRIBUTE + TenantNames.ATTRIBUTE));
    }

    /** Restores an event's metadata, except its content type, from the headers of its parked copy. */
    public static EventMetadata metadata(Map<String, String> stored) {
        return metadata(stored, NO_CONTENT_TYPE);
    }

    private static EventMetadata metadata(Map<String, String> stored, String contentType) {
        Map<String, String> attributes = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        // Broker details are recognised by their stored names. A producer's own header with such a name has been
        // escaped.
        Map<String, String> details = new HashMap<>();
        stored.forEach((name, value) -> {
            if (DETAIL.matcher(name).matches()) {
                details.put(name.substring(OWN.length()), value);
            }
            int split = value.indexOf('=');
            if ((name.startsWith(ESCAPED_HEADER) || name.startsWith(ESCAPED_ATTRIBUTE)) && split >= 0) {
                (name.startsWith(ESCAPED_HEADER) ? headers : attributes)
                        .put(URLDecoder.decode(value.substring(0, split), UTF_8), value.substring(split + 1));
            } else if (name.startsWith(ATTRIBUTE)) {
                attributes.put(name.substring(ATTRIBUTE.length()), value);
            } else {
                headers.putIfAbsent(name, value);
            }
        });
        if (!contentType.equals(NO_CONTENT_TYPE)) {
            attributes.put(DATA_CONTENT_TYPE, contentType);
            headers.putIfAbsent(CONTENT_TYPE, contentType);
        }
        return new RecordMetadata(attributes, headers, details);
    }
}
