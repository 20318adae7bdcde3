package org.eeoutbox.internal.payload;

import org.eeoutbox.OutboxMessageException;
import org.jspecify.annotations.Nullable;

/**
 * A received message does not fit into this node's heap. That is not the event's fault, so it is never skipped or nacked.
 * The text quotes nothing of the message, so a status may show it.
 */
public final class MessageTooLargeException extends OutboxMessageException {

    private static final long serialVersionUID = 1L;

    MessageTooLargeException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
