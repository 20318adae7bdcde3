package org.eeoutbox.faults.app;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** What the consumer tells others, in the order of its effects. */
@Outboxed(aggregate = "copy", type = "entry.copied", channel = "copies")
public record Copied(@AggregateId String account, String key) {}
