package org.eeoutbox.internal.relay;

import org.eeoutbox.OutboxStoreException;
import org.jspecify.annotations.NullMarked;

/** The database has ended a statement that waited for a lock or ran too long. That shows that it is reachable. */
@NullMarked
public final class StoreBusyException extends OutboxStoreException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what has failed
     * @param cause the database's error
     */
    public StoreBusyException(String message, Throwable cause) {
        super(message, cause);
    }
}
