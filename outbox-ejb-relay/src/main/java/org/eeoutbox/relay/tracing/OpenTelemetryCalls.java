package org.eeoutbox.relay.tracing;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import jakarta.enterprise.inject.Instance;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.engine.RedactedException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A span of each call of a consumer, as a child of the span that created the event. It is current during the call, with
 * the event's baggage, so the events that the consumer fires continue the trace. Thread-safe.
 */
@NullMarked
final class OpenTelemetryCalls implements CallObserver {

    /** The W3C's limit. OpenTelemetry before 1.62 would parse a header of any size (CVE-2026-45292). */
    private static final int MAX_BAGGAGE = 8192;

    private static final TextMapGetter<EventMetadata> BAGGAGE = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(EventMetadata event) {
            return event.headers().keySet();
        }

        @Override
        public @Nullable String get(@Nullable EventMetadata event, String key) {
            return event == null
                    ? null
                    : event.header(key)
                            .filter(value -> value.length() <= MAX_BAGGAGE)
                            .orElse(null);
        }
    };

    private final Tracer tracer;

    OpenTelemetryCalls(OpenTelemetry telemetry) {
        this.tracer = telemetry.getTracer("org.eeoutbox");
    }

    static Optional<CallObserver> find(Instance<Object> beans) {
        return Telemetry.find(beans).map(OpenTelemetryCalls::new);
    }

    /** The exception is not recorded, since its message may quote the payload. */
    @Override
    @SuppressWarnings("MustBeClosedChecker") // The ending closes the scope, on the same thread.
    public Ending started(Call call) {
        EventMetadata event = call.event().metadata();
        Context creation = W3CBaggagePropagator.getInstance()
                .extract(OpenTelemetryScopes.contextOf(ParentSpan.of(event)), event, BAGGAGE);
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
        Context context = creation.with(span);
        Map<String, String> headers = new HashMap<>();
        W3CTraceContextPropagator.getInstance()
                .inject(context, headers, (any, name, value) -> headers.put(name, value));
        call.outcome().runsIn(ParentSpan.of(headers));
        Scope scope = context.makeCurrent();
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
