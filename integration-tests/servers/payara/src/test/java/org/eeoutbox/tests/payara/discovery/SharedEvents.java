package org.eeoutbox.tests.payara.discovery;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.jspecify.annotations.NullMarked;

/** The content of a jar that several services share. */
@NullMarked
public interface SharedEvents {

    @Outboxed(aggregate = "order", type = "ordered", channel = "orders")
    record Ordered(@AggregateId String id) {}

    @Outboxed(aggregate = "parcel", type = "shipped", channel = "parcels")
    record Shipped(@AggregateId String id) {}

    @Outboxed(aggregate = "card", type = "charged", channel = "cards")
    record Charged(@AggregateId String id, @Sensitive String number) {}
}
