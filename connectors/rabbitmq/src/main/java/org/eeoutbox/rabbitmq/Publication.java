package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.AMQP;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.spi.broker.CloudEventAttributes;

/** An event as a persistent message, with its CloudEvents attributes as {@code ce_} headers. */
final class Publication {

    private static final int PERSISTENT = 2;

    final String routingKey;
    final AMQP.BasicProperties properties;
    final byte[] body;
    final ParentSpan span;

    /** A tombstone has an empty body and no content type. */
    Publication(OutboxEvent event, CloudEventAttributes cloudEvent, String routingKey) {
        OutboxMessage message = event.message();
        Optional<byte[]> payload = message.payload();
        Map<String, Object> headers = new HashMap<>(message.headers());
        cloudEvent.forEach(event, (name, value) -> headers.put("ce_" + name, value));
        this.routingKey = routingKey;
        this.span = ParentSpan.of(message.headers());
        this.body = payload.orElse(new byte[0]);
        this.properties = new AMQP.BasicProperties.Builder()
                .deliveryMode(PERSISTENT)
                .messageId(event.id().toString())
                .type(RabbitAttributes.isShort(message.type()) ? message.type() : null)
                .timestamp(Date.from(event.occurredAt()))
                .contentType(payload.isPresent() ? message.contentType() : null)
                .headers(headers)
                .build();
    }
}
