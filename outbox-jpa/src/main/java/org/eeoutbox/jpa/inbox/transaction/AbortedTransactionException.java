package org.eeoutbox.jpa.inbox.transaction;

import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.jpa.dialect.Dialect;

/**
 * Thrown when the database has aborted a consumer's transaction. Counts as a failure of the event, and uses an attempt.
 */
public final class AbortedTransactionException extends OutboxTransactionRequiredException {

    private static final long serialVersionUID = 1L;

    AbortedTransactionException(String consumer, Dialect dialect, AbortPolicy policy) {
        super("The consumer '" + consumer + "' has returned, but "
                + dialect.minimum().product()
                + " has aborted its transaction, so the event has had no effect. The consumer or one of its"
                + " BEFORE_COMPLETION observers has not passed on an SQL error. Let the exception propagate. "
                + dialect.abortAdvice() + " If no write of the call needs to be kept, set " + policy.key()
                + "=accept.");
    }
}
