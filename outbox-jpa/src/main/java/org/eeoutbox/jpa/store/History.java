package org.eeoutbox.jpa.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.eeoutbox.spi.PublishedArchive.Published;
import org.eeoutbox.spi.ShardId;

/** How rows of outbox_published are read. */
public final class History {

    /** The columns to select for {@link #read}. */
    public static final String COLUMNS = EventColumns.ALL + ", published_at, 0 AS attempts, NULL AS reason";

    /** Decides whether the published events of a channel go to outbox_published. */
    public interface Policy {
        boolean keeps(Sql sql, String channel) throws SQLException;
    }

    private History() {}

    /** Finds one row. Empty if it is gone, or if this release cannot read it. */
    public static Optional<OutboxEvent> find(Sql sql, UUID id, Instant publishedAt) throws SQLException {
        return Optional.ofNullable(findAll(sql, Map.of(id, publishedAt)).get(id));
    }

    /** Finds one or more rows by their ids and times. Leaves out those that are gone, or that this release cannot read. */
    public static Map<UUID, OutboxEvent> findAll(Sql sql, Map<UUID, Instant> publishedAt) throws SQLException {
        Fragment query = Fragment.of("SELECT " + COLUMNS + " FROM outbox_published")
                .where(Fragment.in("id", publishedAt.keySet()))
                .and(
                        "published_at BETWEEN ? AND ?",
                        Collections.min(publishedAt.values()),
                        Collections.max(publishedAt.values()));
        Map<UUID, OutboxEvent> found = new HashMap<>();
        sql.forEach(
                row -> {
                    UUID id = sql.uuid(row, "id");
                    if (Objects.equals(publishedAt.get(id), sql.instant(row, "published_at"))) {
                        ShardId shard = new ShardId(row.getString("channel"), row.getInt("shard"));
                        EventTable.Row read = new RowReader(sql.syntax(), shard).map(row);
                        if (read.fault().isEmpty()) {
                            found.put(id, read.event());
                        }
                    }
                },
                query);
        return found;
    }

    /**
     * Reads the row that a result stands at.
     *
     * @param dialect the database's
     * @param row a result with {@link #COLUMNS}
     * @return the event; of an unreadable row only id, position and aggregate
     * @throws SQLException if the database fails
     * @throws OutboxStoreException if only a newer release understands the row
     */
    public static Published read(Syntax dialect, ResultSet row) throws SQLException {
        ShardId shard = new ShardId(row.getString("channel"), row.getInt("shard"));
        EventTable.Row read = new RowReader(dialect, shard).map(row);
        if (read.fault().filter(RowFault::newer).isPresent()) {
            throw new OutboxStoreException("Some published events have the format of a newer release, so only a node"
                    + " of that release can archive them. Upgrade this node.");
        }
        return new Published(read.event(), dialect.instant(row, row.findColumn("published_at")));
    }
}
