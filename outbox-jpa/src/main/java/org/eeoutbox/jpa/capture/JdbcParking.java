package org.eeoutbox.jpa.capture;

import static java.util.stream.Collectors.groupingBy;

import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.dialect.CaptureDialect.Counter;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.copies.ClaimedRow;
import org.eeoutbox.jpa.store.copies.ParkedQueue;
import org.eeoutbox.jpa.store.copies.ParkedQueues;
import org.eeoutbox.jpa.store.copies.SkippedCopies;
import org.eeoutbox.jpa.store.state.CatchUpQueue;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Parks events with capture's own statements, so that they are numbered and ordered like any others. Thread-safe. */
@NullMarked
public final class JdbcParking implements Parking {

    private static final String EXISTS =
            "SELECT 1 FROM outbox_event WHERE id = ? UNION ALL SELECT 1 FROM outbox_waiting"
                    + " WHERE id = ? UNION ALL SELECT 1 FROM outbox_quarantine WHERE id = ?";

    private final SqlRunner runner;
    private final Schema schema;
    private final int shards;

    /** The data source is the relay's. */
    public JdbcParking(DataSource dataSource, Schema schema, int shards) {
        this.runner = new SqlRunner(dataSource, () -> tables(schema));
        this.schema = schema;
        this.shards = shards;
    }

    @Override
    public State state(AggregateKey key) {
        return readQueue(sql -> queue(sql, key).state(), State.EMPTY);
    }

    @Override
    public Set<AggregateKey> withoutQueue(Set<AggregateKey> aggregates) {
        Sql.Work<Set<AggregateKey>> query = sql -> {
            if (aggregates.isEmpty()
                    || !ParkedQueues.mayExistOn(
                            sql, aggregates.iterator().next().channel())) {
                return aggregates;
            }
            Set<AggregateKey> empty = new HashSet<>(aggregates);
            for (List<AggregateKey> keys :
                    aggregates.stream().collect(groupingBy(AggregateKey::type)).values()) {
                String channel = keys.get(0).channel();
                String type = keys.get(0).type();
                ParkedQueues queues = new ParkedQueues(sql, channel, type, id -> PendingEvent.shard(type, id, shards));
                List<String> ids = keys.stream().map(AggregateKey::id).toList();
                for (List<String> chunk : Chunks.of(ids, ParkedQueues.MAX_IDS)) {
                    queues.mayExist(chunk).forEach(id -> empty.remove(new AggregateKey(channel, type, id)));
                }
            }
            return empty;
        };
        // One key spoils the statement for all, and each is then looked up alone.
        return readQueue(query, Set.of());
    }

    @Override
    public List<EventOrder> first(AggregateKey key, int copies) {
        return readQueue(sql -> queue(sql, key).first(copies), List.of());
    }

    @Override
    public boolean hasLater(AggregateKey key, EventOrder event) {
        return read(sql -> queue(sql, key).hasLater(event));
    }

    private ParkedQueue queue(Sql sql, AggregateKey key) {
        return new ParkedQueue(sql, key, PendingEvent.shard(key.type(), key.id(), shards));
    }

    @Override
    public boolean hasScheduled(AggregateKey key) {
        return readQueue(sql -> queue(sql, key).hasScheduled(), false);
    }

    @Override
    public boolean contains(UUID id) {
        return read(sql -> sql.exists(EXISTS, id, id, id));
    }

    @Override
    public boolean isUnchanged(OutboxEvent row) {
        return read(sql -> new ClaimedRow(sql, schema.dialect(), row).isUnchanged());
    }

    @Override
    public boolean followsSkip(OutboxEvent copy, String consumer) {
        return read(sql -> new SkippedCopies(sql, copy).excusePredecessor(consumer));
    }

    @Override
    public boolean followsMissed(OutboxEvent copy) {
        OutboxMessage message = copy.message();
        Position own = new EventOrder(message.headers()).position().orElse(null);
        if (own == null) {
            return false;
        }
        var aggregate = new BlockedAggregates.Key(message.aggregateType(), message.aggregateId());
        // A copy gets its position when it is parked, so later events may have lower positions too.
        return read(sql -> new CatchUpQueue(sql, copy.channel(), aggregate).firstAwaited(copy.position()))
                .filter(sequence -> sequence < own.sequence())
                .isPresent();
    }

    @Override
    public boolean hasEarlierMissed(AggregateKey key, EventOrder event) {
        Position own = event.position().orElse(null);
        return own != null
                && read(sql -> queue(sql, key).firstMissed())
                        .filter(first -> first < own.sequence())
                        .isPresent();
    }

    @Override
    public boolean hasCopies(String channel) {
        return read(sql -> sql.exists(Fragment.unionAll(UnpublishedEvents.TABLES.stream()
                .map(table -> Fragment.of("SELECT 1 FROM " + table + " WHERE channel = ?", channel)
                        .append(sql.syntax().limit(1))
                        .parenthesized())
                .toList())));
    }

    /** A listed store's tables may not fit while the application runs. That is no fault of an event. */
    private static SqlContext tables(Schema schema) {
        try {
            return schema.context();
        } catch (OutboxConfigurationException e) {
            throw new OutboxStoreException("Cannot use the tables for parked events. " + e.getMessage(), e);
        }
    }

    /** An aggregate whose key the database cannot store has no queue, and its events must still be delivered. */
    private <T> T readQueue(Sql.Work<T> query, T forUnstorableKey) {
        return read(sql -> {
            try {
                return query.in(sql);
            } catch (SQLException e) {
                if (SqlErrors.isUntranslatable(e)) {
                    return forUnstorableKey;
                }
                throw e;
            }
        });
    }

    private <T> T read(Sql.Work<T> query) {
        return runner.read("Cannot look for parked events", query);
    }

    @Override
    public Optional<ShardId> park(UUID id, OutboxMessage message, boolean sorted, @Nullable OutboxEvent original) {
        String channel = message.channel().orElseThrow();
        ShardId shard =
                new ShardId(channel, PendingEvent.shard(message.aggregateType(), message.aggregateId(), shards));
        AggregateKey key = new AggregateKey(channel, message.aggregateType(), message.aggregateId());
        Counter lock = message.ordered()
                ? new Counter(channel, message.aggregateType(), message.aggregateId(), 0)
                : new Counter(channel, "-", "-", 0);
        try {
            return runner.commit(sql -> {
                if (original != null && !new ClaimedRow(sql, schema.dialect(), original).lockIfUnchanged()) {
                    return Optional.empty();
                }
                TransactionSql capture = new TransactionSql.ByConnection(sql.connection());
                // Two nodes may have the event during a rebalance; the counter's lock lets only one insert it.
                schema.dialect().advanceCounters(schema.captureContext().through(capture), List.of(lock));
                if (!sql.exists(EXISTS, id, id, id)) {
                    boolean late = sorted && queue(sql, key).hasLater(new EventOrder(message.headers()));
                    OutboxMessage copy = late ? message.toBuilder().unordered().build() : message;
                    if (copy.availableAt().isPresent()) {
                        copy = copy.toBuilder().availableAt(sql.now()).build();
                    }
                    EventWriter.forCopy(capture, schema, Headers.toColumn(sql, copy.headers()))
                            .write(List.of(new PendingEvent(id, copy, Instant.now(), shard, copy.headers())));
                }
                schema.dialect().makeDurable(sql);
                return Optional.of(shard);
            });
        } catch (SQLException | PersistenceException | OutboxCaptureException e) {
            SQLException cause = SqlErrors.cause(e).orElse(null);
            if (cause != null && SqlErrors.isUntranslatable(cause)) {
                throw new OutboxMessageException(
                        "Cannot park an event with this key, type or content type on the channel '" + channel + "'"
                                + SqlErrors.describe(cause),
                        e);
            }
            throw new OutboxStoreException("Cannot park an event on the channel '" + channel + "'. See the cause.", e);
        }
    }
}
