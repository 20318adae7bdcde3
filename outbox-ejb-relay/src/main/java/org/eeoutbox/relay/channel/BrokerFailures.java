package org.eeoutbox.relay.channel;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;

/** Classifies a channel's failures: by the application's rules, then by its binding, then by what holds for any broker. */
record BrokerFailures(BoundChannel channel) {

    Trouble classify(Iterable<FailureClassifier> own, OutboxEvent event, Throwable cause) {
        Trouble trouble = byApplication(own, event, cause);
        return trouble == Trouble.UNKNOWN ? known(unwrap(cause)).orElse(trouble) : trouble;
    }

    /** Only these rules apply to a local consumer's exception. */
    static Trouble byApplication(Iterable<FailureClassifier> own, OutboxEvent event, Throwable cause) {
        for (FailureClassifier each : own) {
            Trouble trouble = each.classify(event, cause);
            if (trouble != Trouble.UNKNOWN) {
                return trouble;
            }
        }
        return Trouble.UNKNOWN;
    }

    /** The first cause that is recognised; failing that, the first that is not the wrapper of SmallRye's retries. */
    Throwable unwrap(Throwable failure) {
        List<Throwable> causes = Causes.of(failure).toList();
        return Stream.concat(
                        causes.stream().filter(cause -> known(cause).isPresent()),
                        causes.stream()
                                .filter(cause ->
                                        !String.valueOf(cause.getMessage()).startsWith("Retries exhausted")))
                .findFirst()
                .orElse(failure);
    }

    private Optional<Trouble> known(Throwable cause) {
        if (cause instanceof CircuitBreakers.UnavailableException) {
            return Optional.of(Trouble.DESTINATION);
        }
        boolean disconnected = cause instanceof IOException || cause instanceof CancelledChannelException;
        return channel.classify(cause).or(() -> disconnected ? Optional.of(Trouble.CHANNEL) : Optional.empty());
    }
}
