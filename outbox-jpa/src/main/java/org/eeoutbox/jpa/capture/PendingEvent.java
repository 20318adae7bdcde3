package org.eeoutbox.jpa.capture;

import com.github.f4b6a3.uuid.UuidCreator;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.relay.HeaderLength;
import org.eeoutbox.jpa.store.ShardHash;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.spi.ShardId;

/** An event that was fired and is not written yet; its payload is final, its sequence is not known. */
record PendingEvent(UUID id, OutboxMessage message, Instant occurredAt, ShardId shard, Map<String, String> headers) {

    static PendingEvent of(OutboxMessage message, String channel, int shards, TraceContext trace) {
        return of(message, channel, shards, trace, newId(), Instant.now());
    }

    static PendingEvent of(
            OutboxMessage message, String channel, int shards, TraceContext trace, UUID id, Instant time) {
        int shard = shard(message.aggregateType(), message.aggregateId(), shards);
        Map<String, String> headers = new TreeMap<>(message.headers());
        Map<String, String> traced = trace.headers(new TraceContext.Created(message, id.toString(), channel));
        if (HeaderLength.of(headers) + HeaderLength.of(traced) <= OutboxMessage.MAX_HEADERS) {
            headers.putAll(traced);
        }
        return new PendingEvent(id, message, time, new ShardId(channel, shard), headers);
    }

    static UUID newId() {
        return UuidCreator.getTimeOrderedEpoch();
    }

    static int shard(String aggregateType, String aggregateId, int shards) {
        return ShardHash.of(aggregateType, aggregateId, shards);
    }

    boolean isDelayed() {
        return message.availableAt().isPresent();
    }

    int storedShard() {
        return message.cancellable() ? ScheduledEvents.SHARD : shard.shard();
    }

    String waitingReason() {
        return message.cancellable() ? Waiting.SCHEDULED : Waiting.DELAYED;
    }

    Aggregate aggregate() {
        return new Aggregate(shard.channel(), message.aggregateType(), message.aggregateId());
    }
}
