package org.eeoutbox.tests.ear;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Events that only the sales WAR has, on the default channel and on one of its own, and their consumers. */
@NullMarked
@ApplicationScoped
public class Sales extends Department {

    @Outboxed(aggregate = "sales", type = "sales.changed")
    public record Changed(@AggregateId String id) {}

    @Outboxed(aggregate = "sales-report", type = "sales.reported", channel = "sales")
    public record Reported(@AggregateId String id) {}

    @Override
    List<Object> eventsAbout(String id) {
        return List.of(new Changed(id), new Reported(id));
    }

    @Incoming("outbox")
    @Idempotent("sales")
    public void onChanged(Changed event) {
        effects.insert("sales.changed", event.id());
    }

    @Incoming("sales")
    @Idempotent("sales")
    public void onReported(Reported event) {
        effects.insert("sales.reported", event.id());
    }
}
