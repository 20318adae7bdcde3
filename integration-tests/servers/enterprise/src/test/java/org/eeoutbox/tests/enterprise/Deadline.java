package org.eeoutbox.tests.enterprise;

import java.time.Instant;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.overdue", channel = "deadlines")
public record Deadline(@AggregateId String id, @AvailableAt Instant due) {}
