package org.eeoutbox.relay.delivery.local;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.CloudEventAttributes;

/** Stands in for the broker binding of a channel whose destination is the application's own consumers. */
public record LocalChannel() implements BoundChannel {

    @Override
    public Object message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        return event;
    }

    @Override
    public Duration deliveryTimeout() {
        return Duration.ZERO;
    }

    /** Keeps the rules for brokers away from a consumer's exception. The nack itself says what that means. */
    @Override
    public Optional<Trouble> classify(Throwable failure) {
        return Optional.of(Trouble.UNKNOWN);
    }

    @Override
    public String system() {
        return "local";
    }
}
