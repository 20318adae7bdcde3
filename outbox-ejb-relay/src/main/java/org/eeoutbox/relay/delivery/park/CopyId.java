package org.eeoutbox.relay.delivery.park;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.payload.SharedPayload;

/** Derives a copy's id from what was received, so that a redelivery is parked once and different messages never merge. */
final class CopyId {

    /**
     * The headers that differ between deliveries of one message, and so are no part of a copy's id. {@link
     * ParkedCopy#UNKNOWN_TO} may differ too, but stays in the id, because only a copy with that header reaches a
     * consumer that is added later.
     */
    private static final Set<String> OF_A_DELIVERY =
            Set.of("JMSXDeliveryCount", "x-delivery-count", ParkedCopy.METHOD, ParkedCopy.TAKEN_BY, ParkedCopy.FAILURE);

    /** The headers that differ when a producer sends the same event again. */
    private static final Set<String> OF_A_SEND = Set.of(
            "outbox.partition",
            "outbox.offset",
            "outbox.timestamp",
            "JMSMessageID",
            "JMSTimestamp",
            "traceparent",
            "tracestate",
            "ce.traceparent",
            "ce.tracestate");

    private CopyId() {}

    /**
     * Returns the id that the release b98b54c4 gave a CloudEvent's copy. It depends only on the channel, the source and
     * the event id, so it identifies a message only for a consumer with the inbox.
     */
    static Optional<UUID> inEarlierRelease(OutboxMessage copy) {
        String prefix = copy.channel().orElseThrow() + '\n' + copy.headers().getOrDefault("ce.source", "") + '\n';
        return Optional.ofNullable(copy.headers().get("ce.id"))
                .map(id -> UUID.nameUUIDFromBytes((prefix + id).getBytes(UTF_8)));
    }

    /**
     * Derives a copy's id from its content. If the consumer uses the inbox, a producer's duplicate of an event with a
     * sequence gets the same id, since it would have no effect.
     */
    static UUID of(OutboxMessage copy, boolean inbox) {
        Map<String, String> headers = new TreeMap<>(copy.headers());
        if (Stream.of("ce.id", "outbox.offset", "JMSMessageID").noneMatch(headers::containsKey)) {
            return UUID.randomUUID(); // A redelivery looks like a new, equal message.
        }
        headers.keySet().removeAll(OF_A_DELIVERY);
        if (inbox
                && headers.containsKey("ce.id")
                && new EventOrder(headers).position().isPresent()) {
            headers.keySet().removeAll(OF_A_SEND);
        }
        MessageDigest content = md5();
        Stream.concat(
                        Stream.of(
                                copy.channel().orElseThrow(),
                                copy.aggregateType(),
                                copy.aggregateId(),
                                copy.contentType()),
                        headers.entrySet().stream().flatMap(header -> Stream.of(header.getKey(), header.getValue())))
                .forEach(text -> content.update((text.length() + ":" + text).getBytes(UTF_8)));
        byte[] payload = SharedPayload.of(copy);
        if (payload != null) {
            content.update((byte) '=');
            content.update(payload);
        }
        return nameBased(content.digest());
    }

    /** Gives the same id as {@link UUID#nameUUIDFromBytes}, which would need the payload copied into one array with the rest. */
    private static UUID nameBased(byte[] md5) {
        md5[6] = (byte) ((md5[6] & 0x0f) | 0x30);
        md5[8] = (byte) ((md5[8] & 0x3f) | 0x80);
        ByteBuffer bits = ByteBuffer.wrap(md5);
        return new UUID(bits.getLong(), bits.getLong());
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("The ids of parked events need MD5, which this JVM lacks.", e);
        }
    }
}
