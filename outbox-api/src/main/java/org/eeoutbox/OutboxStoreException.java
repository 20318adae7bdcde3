package org.eeoutbox;

/**
 * The outbox tables could not be read or changed. Pending events stay pending, and the relay retries its own work. A
 * call of the application, such as {@link OutboxSchedule#cancel}, is not retried: repeat it in a new transaction.
 */
public class OutboxStoreException extends OutboxException {

    private static final long serialVersionUID = 1L;

    /**
     * Without a cause.
     *
     * @param message what happened, to what, and the cure
     */
    public OutboxStoreException(String message) {
        this(message, null);
    }

    /**
     * With a cause.
     *
     * @param message what happened, to what, and the cure
     * @param cause what led to it; may be {@code null}
     */
    public OutboxStoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
