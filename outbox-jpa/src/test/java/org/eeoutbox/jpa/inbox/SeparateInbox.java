package org.eeoutbox.jpa.inbox;

import java.sql.Connection;
import java.util.Optional;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;

/** The inbox of one of several beans that share a consumer's name but not its keys, for tests in other packages. */
public record SeparateInbox(Connection connection, Schema schema, String consumer, String channel) {

    /** Returns the name of the event's {@link Arrival}. */
    public String receive(ReceivedEvent event) {
        InboxTable table = new InboxTable(new TransactionSql.ByConnection(connection), schema, consumer);
        return new ScopedInbox(table, new KeyScope(channel, /* separate= */ true))
                .receive(event, event.position(), Optional.empty())
                .name();
    }
}
