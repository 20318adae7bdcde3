package org.eeoutbox.relay.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import jakarta.enterprise.inject.Instance;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.SendAbortedException;

/**
 * A span of each send, with a link to the span that created the event, by OpenTelemetry's semantic conventions for
 * messaging. The message itself carries the context of the creation, the same at every attempt. Safe for use by several
 * threads.
 */
final class OpenTelemetrySends implements RelayListener {

    private final Tracer tracer;
    private final Function<String, Optional<BoundChannel>> channels;
    private final Map<UUID, Span> open = new ConcurrentHashMap<>();

    private OpenTelemetrySends(Tracer tracer, Function<String, Optional<BoundChannel>> channels) {
        this.tracer = tracer;
        this.channels = channels;
    }

    static Optional<RelayListener> find(Instance<Object> beans, Function<String, Optional<BoundChannel>> channels) {
        return Telemetry.find(beans).map(found -> new OpenTelemetrySends(found.getTracer("org.eeoutbox"), channels));
    }

    @Override
    public void sent(OutboxEvent event) {
        Context context =
                OpenTelemetryScopes.contextOf(ParentSpan.of(event.message().headers()));
        SpanContext creation = Span.fromContext(context).getSpanContext();
        if (creation.isValid() && !creation.isSampled()) {
            // The span would be a root, which a sampler keeps although it has dropped the request.
            return;
        }
        Optional<BoundChannel> to = channels.apply(event.channel());
        String destination = to.map(broker -> broker.destination(event)).orElse(event.channel());
        SpanBuilder builder = tracer.spanBuilder("send " + destination)
                .setNoParent()
                .setAttribute("messaging.system", to.map(BoundChannel::system).orElse("local"))
                .setAttribute("messaging.operation.type", "send")
                .setAttribute("messaging.operation.name", "send")
                .setAttribute("messaging.destination.name", destination)
                .setAttribute("messaging.message.id", event.id().toString())
                .setAttribute("messaging.message.body.size", event.message().payloadSize());
        // Whoever sends what was created before it is a client of the broker; without a creation it is the producer.
        builder.setSpanKind(creation.isValid() ? SpanKind.CLIENT : SpanKind.PRODUCER);
        if (creation.isValid()) {
            builder.addLink(creation);
        }
        Span span = builder.startSpan();
        if (span.isRecording()) {
            open.put(event.id(), span);
        }
    }

    @Override
    public void acked(OutboxEvent event, long nanos) {
        Span span = open.remove(event.id());
        if (span != null) {
            span.end();
        }
    }

    @Override
    public void replayed(OutboxEvent event, long nanos) {
        acked(event, nanos);
    }

    /** Without the exception, whose message may quote the payload. */
    @Override
    public void aborted(OutboxEvent event) {
        failed(event, new SendAbortedException());
    }

    @Override
    public void failed(OutboxEvent event, Throwable cause) {
        Span span = open.remove(event.id());
        if (span != null) {
            span.setStatus(StatusCode.ERROR);
            span.setAttribute("error.type", cause.getClass().getName());
            span.end();
        }
    }
}
