package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.CloudEventAttributes;

/** A channel whose "broker" is the application's own consumers. */
public record LocalChannel() implements BoundChannel {

    @Override
    public Object message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        return event;
    }

    @Override
    public Duration deliveryTimeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public Optional<Trouble> classify(Throwable failure) {
        return Optional.of(Outages.caused(failure) ? Trouble.CHANNEL : Trouble.EVENT);
    }

    @Override
    public String system() {
        return "local";
    }
}
