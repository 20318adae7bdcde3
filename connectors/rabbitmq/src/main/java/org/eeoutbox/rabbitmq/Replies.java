package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/** Finds the broker's reply in the client's exceptions, whose outermost one often has no message. */
final class Replies {

    /** The reply code 406 also covers refusals that depend on the broker's state, a policy or a plugin. */
    private static final Pattern OF_MESSAGE =
            Pattern.compile("PRECONDITION_FAILED - (message size \\d+ is larger|invalid message)");

    private Replies() {}

    /** Whose fault it is that a publisher's channel has closed. */
    static Trouble classify(Throwable failure) {
        return switch (channelError(failure)) {
            case AMQP.CONTENT_TOO_LARGE -> Trouble.PERMANENT;
            case AMQP.PRECONDITION_FAILED ->
                OF_MESSAGE.matcher(describe(failure)).lookingAt() ? Trouble.PERMANENT : Trouble.UNKNOWN;
            case AMQP.ACCESS_REFUSED -> Trouble.DESTINATION; // Topic permissions depend on the routing key.
            default -> Trouble.CHANNEL;
        };
    }

    /** The code with which the broker has closed a channel; 0 for any other failure. */
    static int channelError(Throwable failure) {
        return reply(failure).orElse(null) instanceof AMQP.Channel.Close close ? close.getReplyCode() : 0;
    }

    static String describe(Throwable failure) {
        Object reply = reply(failure).orElse(null);
        if (reply instanceof AMQP.Channel.Close close) {
            return close.getReplyText();
        }
        if (reply instanceof AMQP.Connection.Close close) {
            return close.getReplyText();
        }
        return Causes.of(failure).reduce(failure, (outer, inner) -> inner).toString();
    }

    private static Optional<?> reply(Throwable failure) {
        return Causes.of(failure)
                .filter(ShutdownSignalException.class::isInstance)
                .findFirst()
                .map(signal -> ((ShutdownSignalException) signal).getReason());
    }
}
