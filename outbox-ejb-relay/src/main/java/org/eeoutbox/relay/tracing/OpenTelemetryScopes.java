package org.eeoutbox.relay.tracing;

import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import org.eeoutbox.internal.trace.ParentSpan;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns a {@link ParentSpan} into OpenTelemetry's context. Loaded only in a traced application. */
@NullMarked
final class OpenTelemetryScopes {

    private static final TextMapGetter<ParentSpan> HEADERS = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(ParentSpan parent) {
            return List.of(ParentSpan.TRACEPARENT, ParentSpan.TRACESTATE);
        }

        @Override
        public @Nullable String get(@Nullable ParentSpan parent, String key) {
            if (parent == null) {
                return null;
            }
            return key.equals(ParentSpan.TRACEPARENT) ? parent.traceparent() : parent.tracestate();
        }
    };

    private OpenTelemetryScopes() {}

    /** Parses the headers, whatever the configured propagators. Returns the root context if they are missing or invalid. */
    static Context contextOf(ParentSpan parent) {
        return W3CTraceContextPropagator.getInstance().extract(Context.root(), parent, HEADERS);
    }

    /** Makes a span the current one, and returns what restores the context on the same thread. Neither step throws. */
    @SuppressWarnings("MustBeClosedChecker")
    static Runnable enter(ParentSpan parent) {
        try {
            Scope scope = contextOf(parent).makeCurrent();
            return () -> exit(scope);
        } catch (RuntimeException | LinkageError e) {
            return () -> {};
        }
    }

    private static void exit(Scope scope) {
        try {
            scope.close();
        } catch (RuntimeException | LinkageError e) {
            // Tracing must not turn a send that has succeeded into a failure.
        }
    }
}
