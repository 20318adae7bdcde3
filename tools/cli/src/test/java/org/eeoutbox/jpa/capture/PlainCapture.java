package org.eeoutbox.jpa.capture;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;

/** Reaches the package-private writer, so that tests without a container get real sequences. */
public record PlainCapture(DataSource source, Schema schema, String channel, int shards) {

    public UUID commit(OutboxMessage message) throws SQLException {
        PendingEvent event = PendingEvent.of(message, channel, shards, created -> Map.of());
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            new EventWriter(new TransactionSql.ByConnection(connection), schema).write(List.of(event));
            connection.commit();
        }
        return event.id();
    }
}
