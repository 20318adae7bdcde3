package org.eeoutbox.internal.relay;

import org.eeoutbox.spi.CapturedEvents;
import org.jspecify.annotations.NullMarked;

/**
 * A CDI event that capture fires after a commit. An {@code AFTER_SUCCESS} observer would do, but Weld activates a request
 * context for each one that runs outside a request.
 *
 * @param captured what the transaction has stored
 */
@NullMarked
public record CommittedEvents(CapturedEvents captured) {}
