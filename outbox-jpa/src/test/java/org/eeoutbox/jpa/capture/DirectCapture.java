package org.eeoutbox.jpa.capture;

import java.sql.Connection;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;

/** Capture on a plain connection, for tests in other packages. */
public final class DirectCapture {

    private DirectCapture() {}

    public static void append(Connection connection, Schema schema, int shards, OutboxMessage... messages) {
        new EventWriter(new TransactionSql.ByConnection(connection), schema)
                .write(Stream.of(messages)
                        .map(message ->
                                PendingEvent.of(message, message.channel().orElseThrow(), shards, TraceContext.NONE))
                        .toList());
    }
}
