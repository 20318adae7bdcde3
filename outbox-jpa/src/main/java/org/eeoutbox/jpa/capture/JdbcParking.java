package org.eeoutbox.jpa.capture;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.dialect.CaptureDialect.Counter;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Transitions;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** Parks events with capture's own statements, so that they are numbered and ordered like any others. Thread-safe. */
@NullMarked
public final class JdbcParking implements Parking {

    private static final String AGGREGATE = " WHERE channel = ? AND aggregatetype = ? AND aggregateid = ?";

    private static final String EXISTS =
            "SELECT 1 FROM outbox_event WHERE id = ? UNION ALL SELECT 1 FROM outbox_waiting"
                    + " WHERE id = ? UNION ALL SELECT 1 FROM outbox_quarantine WHERE id = ?";

    private final DataSource dataSource;
    private final Schema schema;
    private final int shards;

    /** The data source is the relay's. */
    public JdbcParking(DataSource dataSource, Schema schema, int shards) {
        this.dataSource = dataSource;
        this.schema = schema;
        this.shards = shards;
    }

    /** Ordered events that wait are always behind a block, so outbox_waiting need not be read. */
    @Override
    public boolean holds(AggregateKey key) {
        // One statement, so that a row which moves between the tables is seen in one of them.
        String query = "SELECT 1 FROM outbox_blocked" + AGGREGATE + " AND held = "
                + schema.dialect().literal(true)
                + " UNION ALL SELECT 1 FROM outbox_schema WHERE version = 1 AND EXISTS (SELECT 1 FROM outbox_event"
                + AGGREGATE + " AND shard = ? AND sequence IS NOT NULL)";
        int shard = PendingEvent.shard(key.type(), key.id(), shards);
        return read(sql ->
                sql.exists(query, key.channel(), key.type(), key.id(), key.channel(), key.type(), key.id(), shard));
    }

    @Override
    public Map<String, String> firstHeaders(AggregateKey key) {
        String first = " ORDER BY position" + schema.dialect().limit(1);
        String query = Stream.of(
                        "outbox_event" + AGGREGATE + " AND shard = ?",
                        "outbox_waiting" + AGGREGATE,
                        "outbox_quarantine" + AGGREGATE)
                .map(rows -> "(SELECT position, headers FROM " + rows + " AND sequence IS NOT NULL" + first + ")")
                .collect(Collectors.joining(" UNION ALL ", "", first));
        List<Object> aggregate = List.of(key.channel(), key.type(), key.id());
        Object[] parameters = Stream.of(
                        aggregate, List.of(PendingEvent.shard(key.type(), key.id(), shards)), aggregate, aggregate)
                .flatMap(List::stream)
                .toArray();
        return read(sql -> sql.first(row -> Headers.fromColumn(row.getString(2)), query, parameters))
                .orElse(Map.of());
    }

    private <T> T read(LocalTransaction.Work<T> query) {
        SqlContext context = schema.context();
        try (Connection connection = dataSource.getConnection()) {
            return query.in(context.on(connection));
        } catch (SQLException e) {
            throw new OutboxStoreException("Cannot look for parked events" + SqlErrors.describe(e), e);
        }
    }

    @Override
    public void park(UUID id, OutboxMessage message) {
        String channel = message.channel().orElseThrow();
        ShardId shard =
                new ShardId(channel, PendingEvent.shard(message.aggregateType(), message.aggregateId(), shards));
        PendingEvent event = new PendingEvent(id, message, Instant.now(), shard, message.headers());
        Counter lock = message.ordered()
                ? new Counter(channel, message.aggregateType(), message.aggregateId(), 0)
                : new Counter(channel, "-", "-", 0);
        try {
            LocalTransaction.run(dataSource, schema.context(), Transitions.IDLE_TIMEOUT, sql -> {
                TransactionSql capture = new TransactionSql.ByConnection(sql.connection());
                // Two nodes may have the event during a rebalance; the counter's lock lets only one insert it.
                schema.dialect().advanceCounters(schema.captureContext().through(capture), List.of(lock));
                if (!sql.exists(EXISTS, id, id, id)) {
                    new EventWriter(capture, schema).write(List.of(event));
                }
                schema.dialect().makeDurable(sql);
                return true;
            });
        } catch (SQLException | PersistenceException | OutboxCaptureException e) {
            throw new OutboxStoreException("Cannot park an event on the channel '" + channel + "'. See the cause.", e);
        }
    }
}
