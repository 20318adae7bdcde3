package org.eeoutbox.relay.tracing;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.engine.RedactedException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A span of each call of a consumer, as a child of the span that created the event. It is current during the call, so the
 * events that the consumer fires continue the trace. Thread-safe.
 */
@NullMarked
final class OpenTelemetryCalls implements CallObserver {

    private static final TextMapGetter<EventMetadata> HEADERS = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(EventMetadata event) {
            return event.headers().keySet();
        }

        /** CloudEvents has extensions of the same names. */
        @Override
        public @Nullable String get(@Nullable EventMetadata event, String key) {
            return event == null
                    ? null
                    : event.header(key).or(() -> event.attribute(key)).orElse(null);
        }
    };

    private final Tracer tracer;

    OpenTelemetryCalls(OpenTelemetry telemetry) {
        this.tracer = telemetry.getTracer("org.eeoutbox");
    }

    static Optional<CallObserver> find(Instance<Object> beans) {
        Instance<OpenTelemetry> telemetry = beans.select(OpenTelemetry.class, Default.Literal.INSTANCE);
        return telemetry.isResolvable() ? Optional.of(new OpenTelemetryCalls(telemetry.get())) : Optional.empty();
    }

    /** The exception is not recorded, since its message may quote the payload. */
    @Override
    @SuppressWarnings("MustBeClosedChecker") // The ending closes the scope, on the same thread.
    public Ending started(Call call) {
        Context creation = W3CTraceContextPropagator.getInstance()
                .extract(Context.root(), call.event().metadata(), HEADERS);
        Span span = tracer.spanBuilder("process " + call.channel())
                .setParent(creation)
                .setSpanKind(SpanKind.CONSUMER)
                .setAttribute("messaging.system", "outbox")
                .setAttribute("messaging.operation.type", "process")
                .setAttribute("messaging.operation.name", "process")
                .setAttribute("messaging.destination.name", call.channel())
                .setAttribute("messaging.consumer.group.name", call.consumer())
                .setAttribute("messaging.message.id", call.eventId())
                .setAttribute("code.function.name", call.method())
                .startSpan();
        Scope scope = creation.with(span).makeCurrent();
        return failure -> {
            scope.close();
            if (failure != null) {
                span.setStatus(StatusCode.ERROR);
                span.setAttribute(
                        "error.type",
                        RedactedException.original(failure).getClass().getName());
            }
            span.end();
        };
    }
}
