package org.eeoutbox.relay.tracing;

import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.Tracing;
import org.eeoutbox.spi.broker.BoundChannel;

/** Finds out whether sends are to be traced. */
public final class SendSpans {

    private SendSpans() {}

    /**
     * Looks for OpenTelemetry.
     *
     * @param beans all beans of the application
     * @param channels names the broker and destination of each channel
     * @return makes a span of each send; empty if OpenTelemetry is not there, or not on
     */
    public static Optional<RelayListener> find(
            Instance<Object> beans, Function<String, Optional<BoundChannel>> channels) {
        if (!Tracing.isOn(SendSpans.class)) {
            return Optional.empty();
        }
        try {
            return OpenTelemetrySends.find(beans, channels);
        } catch (LinkageError absent) {
            return Optional.empty();
        }
    }
}
