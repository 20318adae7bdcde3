package org.eeoutbox.jpa.inbox;

import java.sql.Connection;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.capture.TransactionSql;
import org.eeoutbox.jpa.store.Schema;

/** The inbox on a plain connection. Later releases have this class among their tests. */
public final class DirectInbox {

    private DirectInbox() {}

    public static void receive(Connection connection, Schema schema, String consumer, ReceivedEvent event) {
        InboxTable inbox = new InboxTable(new TransactionSql.ByConnection(connection), schema, consumer);
        event.position().ifPresentOrElse(position -> inbox.receive(event, position), () -> inbox.receive(event));
    }
}
