package org.eeoutbox.jpa.store.copies;

import java.sql.SQLException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.RowReader;
import org.eeoutbox.spi.ShardId;

/** The row of an event that local consumers are processing, which an operator may have changed or removed meanwhile. */
public record ClaimedRow(Sql sql, Dialect dialect, OutboxEvent event) {

    /** Whether the event is still pending or waiting, with the content that it had when it was claimed. */
    public boolean isUnchanged() throws SQLException {
        String select = "SELECT " + EventColumns.ALL + ", " + ClaimReader.Source.EVENTS.extra() + " FROM ";
        String query = select + "outbox_event WHERE id = ? UNION ALL " + select + "outbox_waiting WHERE id = ?";
        RowReader reader = new RowReader(dialect, new ShardId(event.channel(), event.shard()));
        return sql.list(reader, query, event.id(), event.id()).stream()
                .anyMatch(row -> EventTable.isSameContent(row.event().message(), event.message()));
    }

    /**
     * Locks the event's row until the transaction ends, and returns whether it {@linkplain #isUnchanged is unchanged}.
     * The end of a claim moves a row from outbox_event to outbox_waiting, so the tables are tried in that order.
     * Without the privilege to lock rows of outbox_event, only the claim protects a row there.
     *
     * <p>A row that is locked in outbox_event cannot leave, so outbox_waiting is not locked then. On InnoDB that lock
     * would wait for a claim's uncommitted insert, while the claim waits to delete the locked row: a deadlock.
     */
    public boolean lockIfUnchanged() throws SQLException {
        boolean locked = dialect.mayLockPendingEvents(sql) && lock("outbox_event");
        if (!locked) {
            lock("outbox_waiting");
        }
        return isUnchanged();
    }

    private boolean lock(String table) throws SQLException {
        return dialect.lock(sql, SqlRunner.IDLE_TIMEOUT, table + " WHERE id = ?", event.id());
    }
}
