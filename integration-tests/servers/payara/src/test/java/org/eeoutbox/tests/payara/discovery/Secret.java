package org.eeoutbox.tests.payara.discovery;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;

/** An event that nothing protects. */
@Outboxed(aggregate = "customer", type = "customer.known", channel = "orders")
record Secret(@AggregateId String customer, @Sensitive String iban) {}
