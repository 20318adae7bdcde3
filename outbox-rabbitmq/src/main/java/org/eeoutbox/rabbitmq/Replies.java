package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the broker's reply in the client's exceptions, whose outermost one often has no message. */
final class Replies {

    private static final int MAX_CAUSES = 10;

    private Replies() {}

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
        return causes(failure).reduce(failure, (outer, inner) -> inner).toString();
    }

    private static Optional<?> reply(Throwable failure) {
        return causes(failure)
                .filter(ShutdownSignalException.class::isInstance)
                .findFirst()
                .map(signal -> ((ShutdownSignalException) signal).getReason());
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
