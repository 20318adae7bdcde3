package org.eeoutbox.tests.ear;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** An event in the EAR's lib directory, which all modules see. */
@NullMarked
@Outboxed(aggregate = "account", type = "transfer", channel = "transfers")
public record Transfer(@AggregateId String id) {}
