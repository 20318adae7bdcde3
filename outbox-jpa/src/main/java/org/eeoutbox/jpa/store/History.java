package org.eeoutbox.jpa.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxStoreException;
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
        Sql.Mapper<EventTable.Row> mapper =
                row -> new RowReader(sql.syntax(), new ShardId(row.getString("channel"), row.getInt("shard"))).map(row);
        String query = "SELECT " + COLUMNS + " FROM outbox_published WHERE id = ? AND published_at = ?";
        return sql.first(mapper, query, id, publishedAt)
                .filter(row -> row.fault().isEmpty())
                .map(EventTable.Row::event);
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
