package org.eeoutbox.jpa;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.spi.ShardId;

/**
 * A committed event that is ready to be published: a row of {@code outbox_event}, mapped by {@code
 * META-INF/outbox-orm.xml} under the entity name {@code OutboxEventRow}. The outbox persists it when the transaction
 * commits, and the relay removes it. Applications fire events and may query this entity:
 *
 * <pre>{@code
 * em.createQuery("SELECT e FROM OutboxEventRow e WHERE e.aggregateId = :id ORDER BY e.sequence", EventRow.class)
 * }</pre>
 *
 * <p>It is immutable, no column is updatable, and it stays out of the shared cache.
 */
public class EventRow {

    private UUID id;
    private String channel;
    private int shard;
    private String aggregateType;
    private String aggregateId;
    private String type;
    private int schemaVersion;
    private Long sequence;
    private String contentType;
    private String headers;
    private byte[] payload;
    private OffsetDateTime occurredAt;

    /** For the persistence provider. */
    protected EventRow() {}

    /**
     * A row to persist.
     *
     * @param id the event's id
     * @param message what to publish, with its channel
     * @param headers the message's headers as they are stored; may be {@code null}
     * @param shard the aggregate's shard
     * @param sequence the event's place in its aggregate; {@code null} if it is unordered
     * @param occurredAt when it was fired
     */
    public EventRow(UUID id, OutboxMessage message, String headers, int shard, Long sequence, Instant occurredAt) {
        this(id, message, headers, new ShardId(message.channel().orElseThrow(), shard), sequence, occurredAt);
    }

    /**
     * A row to persist, for a message that need not name its channel.
     *
     * @param id the event's id
     * @param message what to publish
     * @param headers the message's headers as they are stored; may be {@code null}
     * @param shard the channel and the aggregate's shard
     * @param sequence the event's place in its aggregate; {@code null} if it is unordered
     * @param occurredAt when it was fired
     */
    public EventRow(UUID id, OutboxMessage message, String headers, ShardId shard, Long sequence, Instant occurredAt) {
        this.id = id;
        this.channel = shard.channel();
        this.shard = shard.shard();
        this.aggregateType = message.aggregateType();
        this.aggregateId = message.aggregateId();
        this.type = message.type();
        this.schemaVersion = message.version();
        this.sequence = sequence;
        this.contentType = message.contentType();
        this.headers = headers;
        this.payload = SharedPayload.of(message);
        this.occurredAt = occurredAt.atOffset(ZoneOffset.UTC);
    }

    /** {@return the event's id} */
    public UUID getId() {
        return id;
    }

    /** {@return the channel to publish on} */
    public String getChannel() {
        return channel;
    }

    /** {@return the aggregate's shard within the channel} */
    public int getShard() {
        return shard;
    }

    /** {@return the aggregate type} */
    public String getAggregateType() {
        return aggregateType;
    }

    /** {@return the aggregate ID} */
    public String getAggregateId() {
        return aggregateId;
    }

    /** {@return the event type} */
    public String getType() {
        return type;
    }

    /** {@return the version of the payload's schema} */
    public int getSchemaVersion() {
        return schemaVersion;
    }

    /** {@return the event's number within its aggregate, from 1, or {@code null} if it is unordered} */
    public Long getSequence() {
        return sequence;
    }

    /** {@return the payload's media type} */
    public String getContentType() {
        return contentType;
    }

    /** {@return the headers as a JSON object, or {@code null} if there are none} */
    public String getHeaders() {
        return headers;
    }

    /** {@return a copy of the payload as stored, possibly encrypted, or {@code null} if there is none} */
    public byte[] getPayload() {
        return payload == null ? null : payload.clone();
    }

    /** {@return when the event was fired, in UTC} With EclipseLink, it is an hour late in the JVM zone's daylight saving gap. */
    public OffsetDateTime getOccurredAt() {
        return occurredAt.withOffsetSameInstant(ZoneOffset.UTC);
    }
}
