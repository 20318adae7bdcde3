package org.eeoutbox.jpa.store.copies;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.ShardNumbers;
import org.eeoutbox.jpa.store.Waiting;

/**
 * Stores {@linkplain ReprocessRequest requests to reprocess} on one consumer's parking channel. The caller must lock
 * out concurrent operators.
 *
 * @param channel such as {@code orders@billing}
 */
public record RequestRows(Sql sql, String channel) {

    /** A request with its own id and headers, for the event that it repeats. */
    public record Request(UUID id, OutboxEvent repeated, Map<String, String> headers) {}

    /**
     * Registers the parking channel so that relays find its rows. Relays register it themselves only for a consumer
     * that parks events.
     *
     * @param like the channel whose number of shards is copied
     */
    public void register(String like) throws SQLException {
        int shards = ShardNumbers.of(sql, like, 1);
        if (ShardNumbers.addChannel(sql, channel, shards, Publisher.RELAY)) {
            ShardNumbers.addShards(sql, channel, shards);
        }
    }

    /**
     * Inserts a request to reprocess an event. The request is due at once, and keeps the original's position.
     */
    public void insert(UUID id, OutboxEvent repeated, Map<String, String> headers, int format) throws SQLException {
        insertAll(List.of(new Request(id, repeated, headers)), format);
    }

    /** Inserts several requests with one statement. */
    public void insertAll(List<Request> requests, int format) throws SQLException {
        if (requests.isEmpty()) {
            return;
        }
        int shards = ShardNumbers.of(sql, channel, 1);
        List<Fragment> rows = new ArrayList<>();
        for (Request request : requests) {
            OutboxMessage message = request.repeated().message();
            rows.add(Fragment.of(
                    "(" + Sql.repeat("?", 13) + ", CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)",
                    channel,
                    request.repeated().shard() % shards,
                    request.repeated().position(),
                    request.id(),
                    message.aggregateType(),
                    message.aggregateId(),
                    message.type(),
                    message.version(),
                    message.contentType(),
                    Headers.toColumn(sql, request.headers()),
                    message.payload().orElse(null),
                    format,
                    Waiting.REPLAY));
        }
        sql.update(Fragment.of("INSERT INTO outbox_waiting (channel, shard, position, id, aggregatetype, aggregateid,"
                        + " type, schema_version, content_type, headers, payload, format, reason, occurred_at,"
                        + " available_at) VALUES ")
                .append(Fragment.join(", ", rows)));
    }
}
