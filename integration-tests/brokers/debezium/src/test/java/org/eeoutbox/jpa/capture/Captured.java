package org.eeoutbox.jpa.capture;

import java.sql.Connection;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;

/** Stores events by the code that runs at the end of an application's transaction; here, hence, in its package. */
public final class Captured {

    private static final int SHARDS = 8;

    private Captured() {}

    /** Writes the events as one transaction would at its end; the caller commits. */
    public static List<String> write(Connection connection, Schema schema, OutboxMessage... messages) {
        List<PendingEvent> events = Stream.of(messages)
                .map(message -> PendingEvent.of(
                        message, message.channel().orElseThrow(), SHARDS, created -> java.util.Map.of()))
                .toList();
        new EventWriter(new TransactionSql.ByConnection(connection), schema).write(events);
        return events.stream().map(event -> event.id().toString()).toList();
    }
}
