package org.eeoutbox.relay.tracing;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.internal.trace.TraceSource;
import org.jspecify.annotations.NullMarked;

/** Finds the application's OpenTelemetry. {@link Spans} catches the {@link LinkageError} of an application that lacks that API. */
@NullMarked
final class Telemetry {

    private Telemetry() {}

    /** Empty if the application is not traced. Otherwise {@link ParentSpan} takes effect from now on. */
    static Optional<OpenTelemetry> find(Instance<Object> beans) {
        Optional<OpenTelemetry> found =
                switch (TraceSource.of(Telemetry.class)) {
                    case NONE -> Optional.empty();
                    case AGENT -> Optional.of(GlobalOpenTelemetry.get());
                    case SERVER -> {
                        Instance<OpenTelemetry> bean = beans.select(OpenTelemetry.class, Default.Literal.INSTANCE);
                        yield bean.isResolvable() ? Optional.of(bean.get()) : Optional.empty();
                    }
                };
        if (found.isPresent()) {
            ParentSpan.enable(OpenTelemetryScopes::enter);
        }
        return found;
    }
}
