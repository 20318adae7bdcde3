package org.eeoutbox.jpa.inbox;

import java.sql.Connection;
import java.util.Optional;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;

/** The inbox on a plain connection, for tests in other packages. */
public final class DirectInbox {

    private DirectInbox() {}

    /** Returns the name of the event's {@link Arrival}. */
    public static String receive(Connection connection, Schema schema, String consumer, ReceivedEvent event) {
        InboxTable table = new InboxTable(new TransactionSql.ByConnection(connection), schema, consumer);
        return InboxKeys.receive(table, event, event.position(), Optional.empty())
                .name();
    }
}
