package org.eeoutbox.jpa.inbox;

import java.sql.Connection;
import java.util.Map;
import java.util.function.Consumer;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.store.Schema;

/** Has the released inbox store a key of every form that it derives. */
public final class InboxRecorder {

    private InboxRecorder() {}

    public static void receive(Connection connection, Schema schema) {
        Consumer<ReceivedEvent> inbox = event -> DirectInbox.receive(connection, schema, "billing", event);
        ReceivedEvent own = cloudEvent(Map.of(
                "id", "01900000-0000-7000-8000-000000000007",
                "source", "/shop",
                "channel", "orders",
                "aggregatetype", "order",
                "subject", "é 漢 🎉",
                "sequence", "7",
                "previoussequence", "6"));
        inbox.accept(own);
        inbox.accept(cloudEvent(Map.of("source", "/payments", "id", "3f2b8c1e-5d4a-4b6f-9a7c-0e1d2c3b4a59")));
        inbox.accept(cloudEvent(Map.of("source", "/payments", "id", "42")));
        inbox.accept(cloudEvent(Map.of("source", "/payments", "id", "é".repeat(255))));
        inbox.accept(ReceivedEvent.of("é 漢 🎉"));
    }

    private static ReceivedEvent cloudEvent(Map<String, String> attributes) {
        return ReceivedEvent.ofCloudEvent(attributes::get).orElseThrow();
    }
}
