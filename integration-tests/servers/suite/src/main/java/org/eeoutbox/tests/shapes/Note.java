package org.eeoutbox.tests.shapes;

import java.io.Serializable;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** The event that every shape consumes. Its interface serves as the bound of a type variable. */
@NullMarked
@Outboxed(aggregate = "note", type = "note", channel = "shapes")
public record Note(@AggregateId String id) implements Serializable {}
