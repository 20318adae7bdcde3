package org.eeoutbox.operations;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A consumer, as the inbox shows it.
 *
 * @param name its name
 * @param processed the events that the inbox still retains for it
 * @param lastProcessed when it last processed one; empty if {@code processed} is capped and none of the inbox's newest
 *     10,000 rows is this consumer's
 */
@NullMarked
public record ConsumerInfo(String name, Count processed, Optional<Instant> lastProcessed) {}
