package org.eeoutbox.it.classes;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.List;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.testing.junit.TestOutbox;

/** Fires a sensitive event and its sibling. */
abstract class SealedAccounts {

    static final String KEYS = "outbox.payload.keys=k1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

    @Outboxed(aggregate = "account", type = "account", channel = "orders")
    public sealed interface Account {
        @AggregateId
        String id();
    }

    public record Opened(String id, @Sensitive String iban) implements Account {}

    public record Closed(String id) implements Account {}

    @Inject
    Event<Account> events;

    List<String> contentTypes(TestOutbox outbox) {
        outbox.inTransaction(() -> {
            events.fire(new Opened("1", "DE02"));
            events.fire(new Closed("1"));
        });
        outbox.relay();
        return outbox.published().stream().map(event -> event.contentType()).toList();
    }
}
