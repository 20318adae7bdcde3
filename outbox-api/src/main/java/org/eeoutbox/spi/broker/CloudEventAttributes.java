package org.eeoutbox.spi.broker;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;

/**
 * Lists the CloudEvents 1.0 attributes of events, by bare name ({@code id}, not {@code ce_id}). Immutable.
 *
 * <p>{@code partitionkey} is a documented extension. {@code sequence} is a decimal number per aggregate and channel,
 * unlike the extension of that name, which is ordered as text per source. {@code previoussequence}, {@code channel},
 * {@code aggregatetype}, {@code schemaversion} and {@code availableat}, the due time of a scheduled event, are the outbox's
 * own. The application's
 * {@linkplain OutboxMessage#extensions extensions} are included.
 *
 * <p>A {@linkplain org.eeoutbox.spi.Tenants tenant's} event names it in {@code outboxtenant}, at the end of {@code source}
 * and at the start of {@code partitionkey}.
 */
public final class CloudEventAttributes {

    private final String source;
    private final boolean replay;

    /**
     * Creates the attributes of one application.
     *
     * @param source the value of {@code outbox.source}
     */
    public CloudEventAttributes(String source) {
        this(source, false);
    }

    private CloudEventAttributes(String source, boolean replay) {
        this.source = source;
        this.replay = replay;
    }

    /**
     * Derives what the relay passes with a replayed event.
     *
     * @return the same attributes, with a new {@link #deduplicationId} at each call
     */
    public CloudEventAttributes forReplay() {
        return new CloudEventAttributes(source, true);
    }

    /**
     * Identifies a message for a broker's duplicate detection. The event's id alone would make the broker drop replays.
     *
     * @param event the event
     * @return at most 45 ASCII characters: the same for each retry on any node, and others after a repair or for a replay
     */
    public String deduplicationId(OutboxEvent event) {
        if (replay) {
            return UUID.randomUUID().toString();
        }
        OutboxMessage message = event.message();
        CRC32C content = new CRC32C();
        String envelope = String.join(
                "\n",
                event.channel(),
                message.type(),
                Integer.toString(message.version()),
                message.contentType(),
                new TreeMap<>(message.headers()).toString(),
                new TreeMap<>(message.extensions()).toString());
        content.update(envelope.getBytes(StandardCharsets.UTF_8));
        Optional.ofNullable(SharedPayload.of(message)).ifPresent(content::update);
        return event.id() + "-" + Long.toHexString(content.getValue());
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
        to.accept(
                "source",
                TenantNames.of(message)
                        .map(tenant -> TenantNames.source(source, tenant))
                        .orElse(source));
        to.accept("type", message.type());
        to.accept("time", event.occurredAt().toString());
        to.accept("subject", QualifiedId.of(message).plain());
        to.accept("aggregatetype", message.aggregateType());
        to.accept("schemaversion", Integer.toString(message.version()));
        to.accept("partitionkey", message.aggregateId());
        message.extensions().forEach(to);
        message.availableAt()
                .filter(due -> !message.extensions().containsKey("availableat"))
                .ifPresent(due -> to.accept("availableat", due.toString()));
        event.sequence().ifPresent(sequence -> {
            to.accept("channel", event.channel());
            to.accept("sequence", Long.toString(sequence));
        });
        event.previousSequence().ifPresent(sequence -> to.accept("previoussequence", Long.toString(sequence)));
    }
}
