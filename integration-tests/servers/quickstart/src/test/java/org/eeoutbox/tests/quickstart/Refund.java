package org.eeoutbox.tests.quickstart;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** An event that has no consumer, and that JSON-B would write as an empty object. */
@Outboxed(aggregate = "order", type = "order.refunded", channel = "refunds")
public class Refund {
    private final String id;

    public Refund(String id) {
        this.id = id;
    }

    @AggregateId
    public String id() {
        return id;
    }
}
