package org.eeoutbox.stores;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.concurrent.ThreadLocalRandom;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** The business transaction of the benchmark. */
@ApplicationScoped
public class Orders {

    private static final int AGGREGATES = 1_000;
    private static final String TEXT = "x".repeat(1_000);

    /** An event of about 1 KB. */
    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record Placed(@AggregateId String order, String text) {}

    @Inject
    @SuppressWarnings("NullAway.Init")
    Event<Placed> events;

    /** Fires events of random aggregates, whose ids begin with the prefix. */
    @Transactional
    public void place(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            events.fire(new Placed(prefix + ThreadLocalRandom.current().nextInt(AGGREGATES), TEXT));
        }
    }
}
