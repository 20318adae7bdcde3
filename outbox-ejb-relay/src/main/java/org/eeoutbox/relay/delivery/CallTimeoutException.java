package org.eeoutbox.relay.delivery;

import org.eeoutbox.OutboxException;

/** A consumer's call was interrupted because it ran too long, or because its event was taken from it. */
final class CallTimeoutException extends OutboxException {

    private static final long serialVersionUID = 1L;

    CallTimeoutException(String message) {
        super(message, null);
    }
}
