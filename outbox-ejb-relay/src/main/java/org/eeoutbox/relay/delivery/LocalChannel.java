package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.CloudEventAttributes;

/** Names a channel whose destination is the application's own consumers in traces, and classifies its failures. */
public record LocalChannel() implements BoundChannel {

    @Override
    public Object message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        return event;
    }

    @Override
    public Duration deliveryTimeout() {
        return Duration.ZERO;
    }

    @Override
    public Optional<Trouble> classify(Throwable failure) {
        return Optional.of(Blame.isExcused(failure) ? Trouble.CHANNEL : Trouble.EVENT);
    }

    @Override
    public String system() {
        return "local";
    }
}
