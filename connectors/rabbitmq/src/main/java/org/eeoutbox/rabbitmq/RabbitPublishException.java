package org.eeoutbox.rabbitmq;

import java.io.IOException;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/** The reason for a nack, and whose fault it is. */
final class RabbitPublishException extends IOException {

    private static final long serialVersionUID = 1L;

    private final Trouble trouble;

    RabbitPublishException(Trouble trouble, String message) {
        super(message);
        this.trouble = trouble;
    }

    Trouble trouble() {
        return trouble;
    }
}
