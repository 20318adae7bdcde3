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

    /** Whether it is pending or waiting, with the content that was claimed. */
    public boolean isUnchanged() throws SQLException {
        String select = "SELECT " + EventColumns.ALL + ", " + ClaimReader.Source.EVENTS.extra() + " FROM ";
        String query = select + "outbox_event WHERE id = ? UNION ALL " + select + "outbox_waiting WHERE id = ?";
        RowReader reader = new RowReader(dialect, new ShardId(event.channel(), event.shard()));
        return sql.list(reader, query, event.id(), event.id()).stream()
                .anyMatch(row -> EventTable.isSameContent(row.event().message(), event.message()));
    }

    /**
     * The same, and it stays so until the transaction ends. The end of its claim moves a row from outbox_event to
     * outbox_waiting, so they are locked in that order. Without the privilege to lock the first, only the claim protects it.
     *
     * <p>A row that is locked in outbox_event cannot leave, so outbox_waiting is not locked then. On InnoDB that lock would wait
     * for a claim's uncommitted insert, while the claim waits to delete the locked row: a deadlock.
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
