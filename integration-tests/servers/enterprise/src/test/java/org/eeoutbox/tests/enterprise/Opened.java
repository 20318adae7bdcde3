package org.eeoutbox.tests.enterprise;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "shop", type = "shop.opened", channel = "openings")
public record Opened(@AggregateId String id) {}
