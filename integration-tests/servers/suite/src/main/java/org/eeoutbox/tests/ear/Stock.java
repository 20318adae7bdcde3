package org.eeoutbox.tests.ear;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Events that only the stock WAR has, on the default channel and on one of its own, and their consumers. */
@NullMarked
@ApplicationScoped
public class Stock extends Department {

    @Outboxed(aggregate = "stock", type = "stock.changed")
    public record Changed(@AggregateId String id) {}

    @Outboxed(aggregate = "stock-report", type = "stock.reported", channel = "stock")
    public record Reported(@AggregateId String id) {}

    @Override
    List<Object> eventsAbout(String id) {
        return List.of(new Changed(id), new Reported(id));
    }

    @Incoming("outbox")
    @Idempotent("stock")
    public void onChanged(Changed event) {
        effects.insert("stock.changed", event.id());
    }

    @Incoming("stock")
    @Idempotent("stock")
    public void onReported(Reported event) {
        effects.insert("stock.reported", event.id());
    }
}
