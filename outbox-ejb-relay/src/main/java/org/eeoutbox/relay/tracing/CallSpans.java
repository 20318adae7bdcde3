package org.eeoutbox.relay.tracing;

import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.spi.Tracing;
import org.jspecify.annotations.NullMarked;

/** Finds out whether consumers' calls are to be traced, without naming a class of OpenTelemetry. */
@NullMarked
public final class CallSpans {

    private CallSpans() {}

    /** Empty if OpenTelemetry is absent or off. */
    public static Optional<CallObserver> find(Instance<Object> beans) {
        try {
            return Tracing.isOn(CallSpans.class) ? OpenTelemetryCalls.find(beans) : Optional.empty();
        } catch (LinkageError absent) {
            return Optional.empty();
        }
    }
}
