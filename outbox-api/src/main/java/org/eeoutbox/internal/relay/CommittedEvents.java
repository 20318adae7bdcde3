package org.eeoutbox.internal.relay;

import org.jspecify.annotations.NullMarked;

/**
 * A CDI event that capture fires after a commit. An {@code AFTER_SUCCESS} observer would do, but Weld activates a request
 * context for each one that runs outside a request.
 *
 * @param captured what the transaction has stored
 * @param store the name of the store that has the events
 */
@NullMarked
public record CommittedEvents(CapturedEvents captured, String store) {}
