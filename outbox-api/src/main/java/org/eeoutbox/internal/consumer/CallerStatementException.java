package org.eeoutbox.internal.consumer;

import org.eeoutbox.OutboxStoreException;
import org.jspecify.annotations.NullMarked;

/**
 * Thrown when a statement fails for a reason that the API's caller may have caused, such as a transaction that was left
 * idle for too long. Unlike its superclass, this is no proof of an outage, so it is classified like a failure of a
 * consumer's own SQL.
 */
@NullMarked
public final class CallerStatementException extends OutboxStoreException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what has failed
     * @param cause the database's error, or an exception that wraps it
     */
    public CallerStatementException(String message, Throwable cause) {
        super(message, cause);
    }
}
