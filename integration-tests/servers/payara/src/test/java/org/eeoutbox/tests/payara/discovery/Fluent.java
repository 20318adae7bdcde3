package org.eeoutbox.tests.payara.discovery;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** JSON-B writes this as an empty object. */
@Outboxed(aggregate = "order", type = "order.fluent")
public class Fluent {

    private final String id = "1";

    @AggregateId
    public String id() {
        return id;
    }
}
