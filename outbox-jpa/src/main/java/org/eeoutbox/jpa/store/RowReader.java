package org.eeoutbox.jpa.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the rows of one shard from any event table. Looks up the columns once per result. Not thread-safe. */
@NullMarked
public final class RowReader implements Sql.Mapper<Row> {

    private static final String UNREADABLE = "unreadable";

    private final Syntax syntax;
    private final ShardId shard;

    private @Nullable Columns known;

    public RowReader(Syntax syntax, ShardId shard) {
        this.syntax = syntax;
        this.shard = shard;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The columns are cached for one result set.
    public Row map(ResultSet row) throws SQLException {
        Columns at = known != null && known.result == row ? known : new Columns(row);
        known = at;

        OptionalLong sequence = optionalLong(row, at.sequence);
        BlockedAggregates.Key aggregate =
                new BlockedAggregates.Key(row.getString(at.aggregateType), row.getString(at.aggregateId));
        OptionalLong previous = optionalLong(row, at.previousSequence);
        if (previous.isEmpty() && sequence.isPresent()) {
            previous = OptionalLong.of(Sequences.predecessor(sequence.getAsLong()));
        }

        String reason = row.getString(at.reason);
        Instant availableAt = reason == null ? null : syntax.instant(row, row.findColumn("available_at"));

        RowFault fault = null;
        OutboxMessage message;
        String headers = row.getString(at.content.headers);
        byte[] payload = row.getBytes(at.content.payload);
        int format = row.getInt(at.format);
        if (format > EventTable.FORMAT && !isParkingFormat(format)) {
            message = placeholder(aggregate, sequence.isPresent());
            fault = new RowFault(true, "The row has format " + format + "; this release knows " + EventTable.FORMAT);
        } else {
            try {
                OutboxMessage.Builder builder = builder(aggregate, shard.channel(), sequence.isPresent());
                if (availableAt != null && Waiting.DELAYED.equals(reason) && sequence.isEmpty()) {
                    builder.availableAt(availableAt.isBefore(Instant.EPOCH) ? Instant.EPOCH : availableAt);
                }
                message = message(row, at.content, builder, headers, payload);
            } catch (OutboxException | IllegalArgumentException e) {
                message = placeholder(aggregate, sequence.isPresent());
                fault = new RowFault(false, String.valueOf(e.getMessage()));
            }
        }

        OutboxEvent event = new OutboxEvent(
                syntax.uuid(row, at.id),
                message,
                sequence,
                previous,
                requireNonNull(syntax.instant(row, at.occurredAt)),
                shard.shard(),
                row.getLong(at.position));
        return new Row(
                event,
                aggregate,
                row.getInt(at.attempts),
                reason == null ? Optional.empty() : Optional.ofNullable(row.getString("error_kind")),
                Optional.ofNullable(fault),
                reason,
                availableAt,
                null,
                false,
                null,
                Diagnosis.NONE,
                null,
                (payload == null ? 0L : payload.length) + (headers == null ? 0 : headers.getBytes(UTF_8).length));
    }

    private boolean isParkingFormat(int format) {
        return (format == ReprocessRequest.FORMAT
                        || format == ReprocessRequest.CATCH_UP_FORMAT
                        || format == ParkingChannel.LONG_HEADERS_FORMAT)
                && ParkingChannel.parse(shard.channel()).isPresent();
    }

    static OutboxMessage message(ResultSet row, String channel, boolean ordered) throws SQLException {
        ContentColumns at = new ContentColumns(row);
        return message(
                row,
                at,
                builder(BlockedAggregates.Key.of(row), channel, ordered),
                row.getString(at.headers),
                row.getBytes(at.payload));
    }

    private static OutboxMessage message(
            ResultSet row,
            ContentColumns at,
            OutboxMessage.Builder message,
            @Nullable String headers,
            byte @Nullable [] payload)
            throws SQLException {
        message.type(row.getString(at.type)).version(row.getInt(at.version)).contentType(row.getString(at.contentType));

        if (headers != null) {
            Headers.fromColumn(headers).forEach(message::header);
        }
        SharedPayload.set(message, payload);
        return message.build();
    }

    /**
     * Creates a message that represents an unreadable row until it is settled. Uses a dummy aggregate if the row's own
     * is invalid.
     */
    private OutboxMessage placeholder(BlockedAggregates.Key aggregate, boolean ordered) {
        try {
            return builder(aggregate, shard.channel(), ordered).type(UNREADABLE).build();
        } catch (OutboxException | IllegalArgumentException e) {
            return builder(new BlockedAggregates.Key(UNREADABLE, UNREADABLE), shard.channel(), ordered)
                    .type(UNREADABLE)
                    .build();
        }
    }

    private static OutboxMessage.Builder builder(BlockedAggregates.Key aggregate, String channel, boolean ordered) {
        OutboxMessage.Builder message =
                OutboxMessage.about(aggregate.type(), aggregate.id()).channel(channel);
        return ordered ? message : message.unordered();
    }

    private static OptionalLong optionalLong(ResultSet row, int column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(value);
    }

    private static final class Columns {
        final ResultSet result;
        final ContentColumns content;
        final int position;
        final int id;
        final int aggregateType;
        final int aggregateId;
        final int sequence;
        final int previousSequence;
        final int occurredAt;
        final int format;
        final int attempts;
        final int reason;

        Columns(ResultSet result) throws SQLException {
            this.result = result;
            content = new ContentColumns(result);
            position = result.findColumn("position");
            id = result.findColumn("id");
            aggregateType = result.findColumn("aggregatetype");
            aggregateId = result.findColumn("aggregateid");
            sequence = result.findColumn("sequence");
            previousSequence = result.findColumn("previous_sequence");
            occurredAt = result.findColumn("occurred_at");
            format = result.findColumn("format");
            attempts = result.findColumn("attempts");
            reason = result.findColumn("reason");
        }
    }

    private static final class ContentColumns {
        final int type;
        final int version;
        final int contentType;
        final int headers;
        final int payload;

        ContentColumns(ResultSet result) throws SQLException {
            type = result.findColumn("type");
            version = result.findColumn("schema_version");
            contentType = result.findColumn("content_type");
            headers = result.findColumn("headers");
            payload = result.findColumn("payload");
        }
    }
}
