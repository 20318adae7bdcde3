package org.eeoutbox.internal.payload;

import org.eeoutbox.OutboxPayloadException;

/** A payload is not of the kind that its format expects. The message quotes nothing of the payload, so it may be logged. */
public final class FormatMismatchException extends OutboxPayloadException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates one.
     *
     * @param message the cause and the fix
     */
    public FormatMismatchException(String message) {
        super(message);
    }
}
