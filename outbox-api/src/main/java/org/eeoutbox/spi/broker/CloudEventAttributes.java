package org.eeoutbox.spi.broker;

import java.util.function.BiConsumer;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;

/**
 * Lists the CloudEvents 1.0 attributes of events, by bare name ({@code id}, not {@code ce_id}). Immutable.
 *
 * <p>{@code partitionkey} is a documented extension. {@code sequence} is a decimal number per aggregate and channel,
 * unlike the extension of that name, which is ordered as text per source. {@code previoussequence}, {@code channel},
 * {@code aggregatetype} and {@code schemaversion} are the outbox's own. The application's
 * {@linkplain OutboxMessage#extensions extensions} are included.
 */
public final class CloudEventAttributes {

    private final String source;

    /**
     * Creates the attributes of one application.
     *
     * @param source the value of {@code outbox.source}
     */
    public CloudEventAttributes(String source) {
        this.source = source;
    }

    /**
     * Lists the attributes of an event.
     *
     * @param event the event
     * @param to receives each name and value
     */
    public void forEach(OutboxEvent event, BiConsumer<String, String> to) {
        OutboxMessage message = event.message();
        to.accept("specversion", "1.0");
        to.accept("id", event.id().toString());
        to.accept("source", source);
        to.accept("type", message.type());
        to.accept("time", event.occurredAt().toString());
        to.accept("subject", message.aggregateId());
        to.accept("aggregatetype", message.aggregateType());
        to.accept("schemaversion", Integer.toString(message.version()));
        to.accept("partitionkey", message.aggregateId());
        message.extensions().forEach(to);
        event.sequence().ifPresent(sequence -> {
            to.accept("channel", event.channel());
            to.accept("sequence", Long.toString(sequence));
        });
        event.previousSequence().ifPresent(sequence -> to.accept("previoussequence", Long.toString(sequence)));
    }
}
