package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Delivery;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.support.HeaderValues;
import org.jspecify.annotations.Nullable;

/** A delivery. It unwraps to its {@link EventMetadata}, since the specification's message has no headers. */
final class ReceivedMessage implements Message<byte[]>, Envelope.Carrier, Assignment.Member {

    private final Delivery delivery;
    private final EventMetadata metadata;
    private final Assignment assignment;
    private final Runnable ack;
    private final Runnable nack;

    /** The broker closes the channel at a second response to one delivery. */
    private final AtomicBoolean responded = new AtomicBoolean();

    ReceivedMessage(Delivery delivery, EventMetadata metadata, Assignment assignment, Runnable ack, Runnable nack) {
        this.metadata = metadata;
        this.delivery = delivery;
        this.assignment = assignment;
        this.ack = ack;
        this.nack = nack;
    }

    @Override
    public byte @Nullable [] getPayload() {
        boolean tombstone =
                delivery.getBody().length == 0 && delivery.getProperties().getContentType() == null;
        return tombstone ? null : delivery.getBody();
    }

    @Override
    public Envelope envelope() {
        return new Envelope(metadata, getPayload());
    }

    @Override
    public Assignment assignment() {
        return assignment;
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return () -> respond(ack);
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return reason -> respond(nack);
    }

    private CompletionStage<Void> respond(Runnable response) {
        if (responded.compareAndSet(false, true)) {
            response.run();
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public <C> C unwrap(Class<C> type) {
        return type == EventMetadata.class ? type.cast(metadata) : Message.super.unwrap(type);
    }

    static EventMetadata metadata(Delivery delivery) {
        AMQP.BasicProperties properties = delivery.getProperties();
        Map<String, String> headers = new HashMap<>();
        Objects.requireNonNullElse(properties.getHeaders(), Map.<String, Object>of())
                .forEach((name, value) -> {
                    if (value != null) {
                        headers.put(name, HeaderValues.text(value));
                    }
                });
        Map<String, String> attributes = new HashMap<>();
        // Producers without CloudEvents have only these.
        Optional.ofNullable(properties.getMessageId()).ifPresent(id -> attributes.put("id", id));
        Optional.ofNullable(properties.getType()).ifPresent(type -> attributes.put("type", type));
        Optional.ofNullable(properties.getAppId()).ifPresent(source -> attributes.put("source", source));
        Optional.ofNullable(properties.getContentType()).ifPresent(type -> attributes.put("datacontenttype", type));
        attributes.putAll(RecordMetadata.attributesIn(
                headers, RecordMetadata.prefixOfId(headers).orElse("ce_")));
        fields(delivery).forEach((name, value) -> {
            if (value != null) {
                headers.putIfAbsent("amqp." + name, HeaderValues.text(value));
            }
        });
        return EventMetadata.of(attributes, headers);
    }

    /** What a message has besides its headers and its content type, so that a parked copy keeps it. */
    private static Map<String, @Nullable Object> fields(Delivery delivery) {
        AMQP.BasicProperties properties = delivery.getProperties();
        Map<String, @Nullable Object> fields = new HashMap<>();
        fields.put("exchange", delivery.getEnvelope().getExchange());
        fields.put("routing-key", delivery.getEnvelope().getRoutingKey());
        fields.put("message-id", properties.getMessageId());
        fields.put("correlation-id", properties.getCorrelationId());
        fields.put("reply-to", properties.getReplyTo());
        fields.put("content-encoding", properties.getContentEncoding());
        fields.put("type", properties.getType());
        fields.put("app-id", properties.getAppId());
        fields.put("user-id", properties.getUserId());
        fields.put("timestamp", properties.getTimestamp());
        fields.put("expiration", properties.getExpiration());
        fields.put("priority", properties.getPriority());
        return fields;
    }
}
