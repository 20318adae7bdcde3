package org.eeoutbox.jms;

import org.jspecify.annotations.Nullable;

/**
 * The cause of a {@link JmsFailure} if the broker or a destination has no room for a message. A status shows only a cause's class,
 * while metrics and stored errors keep the failure's own class as their kind.
 */
final class BrokerFullException extends Exception {

    private static final long serialVersionUID = 1;

    BrokerFullException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
