package org.eeoutbox.operations;

import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * The result of a catch-up, or of its dry run.
 *
 * @param outcome how many events the consumer has missed, and how many of them it gets
 * @param overtaken how many of the events that it gets come out of order, because it has already processed a later event of their
 *     aggregate; only a dry run counts them
 */
@NullMarked
public record CatchUpReport(BulkOutcome outcome, OptionalLong overtaken) {}
