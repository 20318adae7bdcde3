package org.eeoutbox.relay.tracing;

import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.broker.BoundChannel;
import org.jspecify.annotations.NullMarked;

/** Finds the tracers without naming a class of OpenTelemetry. Each is empty if that is absent, is off, or fails to start. */
@NullMarked
public final class Spans {

    private Spans() {}

    /** Creates a span for each call of a consumer. */
    public static Optional<CallObserver> ofCalls(Instance<Object> beans) {
        return find(() -> OpenTelemetryCalls.find(beans));
    }

    /** Creates a span for each send. The function names a channel's broker and destination. */
    public static Optional<RelayListener> ofSends(
            Instance<Object> beans, Function<String, Optional<BoundChannel>> channels) {
        return find(() -> OpenTelemetrySends.find(beans, channels));
    }

    private static <T> Optional<T> find(Supplier<Optional<T>> tracer) {
        try {
            return tracer.get();
        } catch (LinkageError absent) {
            return Optional.empty();
        } catch (RuntimeException e) {
            RelayLog.WATCH_FAILED.log(e, "traces");
            return Optional.empty();
        }
    }
}
