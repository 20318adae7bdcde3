package org.eeoutbox.jms;

import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.jspecify.annotations.Nullable;

/** The broker or a destination has no room for a message. It is a class of its own because a status shows no messages. */
final class BrokerFullException extends JmsFailure {

    private static final long serialVersionUID = 1;

    BrokerFullException(Trouble trouble, String message, @Nullable Throwable cause) {
        super(trouble, message, cause);
    }
}
