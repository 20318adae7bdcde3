package org.eeoutbox.relay.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.relay.delivery.Aggregates.Aggregate;
import org.eeoutbox.spi.Utf8;

/**
 * Turns a received event into a message of the outbox, and back. This is a stored format.
 *
 * <p>The payload stays as it was received, and so do most headers. A CloudEvents attribute becomes the header
 * {@code ce.<name>}, and a detail of the broker's record {@code outbox.<name>}. A header or attribute whose name the outbox
 * does not allow becomes {@code outbox.header.<n>} or {@code outbox.attribute.<n>}, with the URL-encoded name, an equals sign
 * and the value.
 */
final class ParkedCopy {

    private static final String ATTRIBUTE = "ce.";
    private static final String OWN = "outbox.";
    private static final String ESCAPED_HEADER = OWN + "header.";
    private static final String ESCAPED_ATTRIBUTE = OWN + "attribute.";
    private static final String METHOD = OWN + "method";
    private static final String CONTENT_TYPE = "content-type";
    private static final String DATA_CONTENT_TYPE = "datacontenttype";
    private static final String NO_CONTENT_TYPE = "application/octet-stream";
    private static final Pattern PLAIN_HEADER =
            Pattern.compile("(?!ce[._]|outbox\\.|(?i:content-type)$)[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    private static final Pattern PLAIN_ATTRIBUTE = Pattern.compile("[A-Za-z0-9._-]{1,90}");

    private ParkedCopy() {}

    /** The same for each delivery of an event to one consumer, so that it is parked once. */
    static UUID id(String channel, EventMetadata event) {
        Optional<String> identity = event.attribute("id")
                .map(id -> event.attribute("source").orElse("") + '\n' + id)
                .or(() -> event.header("JMSMessageID"))
                .or(() ->
                        event instanceof BrokerRecord record && record.details().containsKey("offset")
                                ? Optional.of(new TreeMap<>(record.details()).toString())
                                : Optional.empty());
        return identity.map(text -> UUID.nameUUIDFromBytes((channel + '\n' + text).getBytes(UTF_8)))
                .orElseGet(UUID::randomUUID);
    }

    /**
     * Throws an {@link OutboxMessageException} if the event cannot be stored whole.
     *
     * @param method the one that takes the event; empty if it is parked only to keep its aggregate's order
     */
    static OutboxMessage of(String channel, Envelope event, Optional<String> method) {
        EventMetadata metadata = event.metadata();
        Aggregate aggregate = Aggregates.of(metadata).orElse(new Aggregate("record", "without key"));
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
        write(message, attributes, PLAIN_ATTRIBUTE, ATTRIBUTE, ESCAPED_ATTRIBUTE);
        write(message, headers, PLAIN_HEADER, "", ESCAPED_HEADER);
        method.ifPresent(name -> message.header(METHOD, name));
        if (metadata instanceof BrokerRecord record) {
            record.details().forEach((name, value) -> message.header(OWN + name, encodable(value)));
        }
        if (event.payload() instanceof byte[] payload) {
            message.payload(payload);
        } else if (event.payload() != null) {
            throw new OutboxMessageException(
                    "The connector delivered a " + event.payload().getClass().getName()
                            + ", which cannot be stored. Configure the channel to deliver bytes.");
        }
        return (Aggregates.ordering(metadata).isPresent() ? message : message.unordered()).build();
    }

    static Optional<String> method(OutboxMessage copy) {
        return Optional.ofNullable(copy.headers().get(METHOD));
    }

    /** Whether an event is known to come before a parked one of its aggregate: by its place in Kafka, or else by its sequence. */
    static boolean precedes(EventMetadata event, Map<String, String> parked) {
        Map<String, String> details = event instanceof BrokerRecord record ? record.details() : Map.of();
        if (details.containsKey("offset")) {
            return isLess(details, parked, OWN, "offset", "topic", "partition");
        }
        return isLess(event.attributes(), parked, ATTRIBUTE, "sequence", "source", "channel");
    }

    private static boolean isLess(
            Map<String, String> own, Map<String, String> parked, String prefix, String number, String... scope) {
        String mine = own.getOrDefault(number, "");
        String theirs = parked.getOrDefault(prefix + number, "");
        return Stream.of(scope).allMatch(name -> Objects.equals(own.get(name), parked.get(prefix + name)))
                && Stream.of(mine, theirs).allMatch(text -> text.matches("[0-9]{1,18}"))
                && Long.parseLong(mine) < Long.parseLong(theirs);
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

    /** A JMS property can hold half of a surrogate pair. */
    private static String encodable(String text) {
        return Utf8.canEncode(text) ? text : new String(text.getBytes(UTF_8), UTF_8);
    }

    /** After an operator's skip or discard the event names no predecessor, since the inbox would wait for it. */
    static Envelope restore(OutboxEvent row) {
        long sequence = row.sequence().orElse(1);
        long previous = row.previousSequence().orElse(0);
        return restore(row.message(), previous != Sequences.predecessor(sequence) && previous < sequence - 1);
    }

    /** The event as it was received, with an operator's repairs. */
    static Envelope restore(OutboxMessage message) {
        return restore(message, false);
    }

    private static Envelope restore(OutboxMessage message, boolean afterSkip) {
        Map<String, String> attributes = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        message.headers().forEach((name, value) -> {
            int split = value.indexOf('=');
            if ((name.startsWith(ESCAPED_HEADER) || name.startsWith(ESCAPED_ATTRIBUTE)) && split >= 0) {
                (name.startsWith(ESCAPED_HEADER) ? headers : attributes)
                        .put(URLDecoder.decode(value.substring(0, split), UTF_8), value.substring(split + 1));
            } else if (name.startsWith(ATTRIBUTE)) {
                attributes.put(name.substring(ATTRIBUTE.length()), value);
            } else {
                headers.put(name, value);
            }
        });
        if (afterSkip) {
            attributes.remove("previoussequence");
        }
        if (!message.contentType().equals(NO_CONTENT_TYPE)) {
            attributes.put(DATA_CONTENT_TYPE, message.contentType());
            headers.putIfAbsent(CONTENT_TYPE, message.contentType());
        }
        return new Envelope(
                EventMetadata.of(attributes, headers), message.payload().orElse(null));
    }
}
