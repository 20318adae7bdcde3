package org.eeoutbox.relay.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.delivery.TestCalls;
import org.eeoutbox.relay.engine.RelayListener;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpansTest {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String PRODUCER = "00f067aa0ba902b7";
    private static final InMemorySpanExporter SPANS = InMemorySpanExporter.create();

    private static SeContainer container;

    static class Server {
        @Produces
        static OpenTelemetry telemetry() {
            return OpenTelemetrySdk.builder()
                    .setTracerProvider(SdkTracerProvider.builder()
                            .addSpanProcessor(SimpleSpanProcessor.create(SPANS))
                            .build())
                    .build();
        }
    }

    @BeforeAll
    static void start() {
        container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addBeanClasses(Server.class)
                .initialize();
    }

    @AfterEach
    void reset() {
        SPANS.reset();
        ConfigProviderResolver.instance().releaseConfig(ConfigProvider.getConfig());
    }

    @AfterAll
    static void stop() {
        container.close();
    }

    @Test
    void nothingIsTracedUnlessTheConfigurationTurnsItOn() {
        assertThat(Spans.ofCalls(container)).isEmpty();
        assertThat(Spans.ofSends(container, channel -> Optional.empty())).isEmpty();

        turnOn();
        assertThat(Spans.ofCalls(container)).isPresent();
        assertThat(Spans.ofSends(container, channel -> Optional.empty())).isPresent();
    }

    @Test
    void aCallRunsInASpanOfItsEventsTrace() {
        turnOn();
        EventMetadata event =
                EventMetadata.of(Map.of("id", "7", "traceparent", "00-" + TRACE + "-" + PRODUCER + "-01"), Map.of());
        Call call = callOf(event);

        CallObserver.Ending ending = Spans.ofCalls(container).orElseThrow().started(call);
        String current = Span.current().getSpanContext().getSpanId();
        ending.ended(null);

        SpanData span = SPANS.getFinishedSpanItems().get(0);
        assertThat(span.getName()).isEqualTo("process orders");
        assertThat(span.getKind()).isEqualTo(SpanKind.CONSUMER);
        assertThat(span.getTraceId()).isEqualTo(TRACE);
        assertThat(span.getParentSpanId()).isEqualTo(PRODUCER);
        assertThat(span.getSpanId()).isEqualTo(current);
        assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
        assertThat(Span.current().getSpanContext().isValid()).isFalse();
    }

    @Test
    void aFailedCallsSpanNamesOnlyTheExceptionsClass() {
        turnOn();

        Spans.ofCalls(container).orElseThrow().started(TestCalls.of("7")).ended(new ArithmeticException("secret"));

        SpanData span = SPANS.getFinishedSpanItems().get(0);
        assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
        assertThat(span.getAttributes().get(AttributeKey.stringKey("error.type")))
                .isEqualTo("java.lang.ArithmeticException");
        assertThat(span.toString()).doesNotContain("secret");
    }

    @Test
    void aCallHasItsEventsBaggageUpToTheLimitOfTheSpecification() {
        turnOn();
        String longest = "x".repeat(8192 - "region=".length());

        assertThat(regionDuringCall("region=eu")).isEqualTo("eu");
        assertThat(regionDuringCall("region=" + longest)).isEqualTo(longest);
        assertThat(regionDuringCall("region=x" + longest)).isNull();
        assertThat(regionDuringCall("=;,%zz=%")).isNull();
        assertThat(SPANS.getFinishedSpanItems()).hasSize(4);
        assertThat(Baggage.current().isEmpty()).isTrue();
    }

    private static String regionDuringCall(String baggage) {
        EventMetadata event = EventMetadata.of(Map.of("id", "7"), Map.of("baggage", baggage));
        CallObserver.Ending ending = Spans.ofCalls(container).orElseThrow().started(callOf(event));
        String region = Baggage.current().getEntryValue("region");
        ending.ended(null);
        return region;
    }

    @Test
    void theSpanOfAnEventWithoutATraceCanBeEnteredAgainAfterItsCall() {
        turnOn();
        Call call = callOf(EventMetadata.of(Map.of("id", "7"), Map.of()));
        Spans.ofCalls(container).orElseThrow().started(call).ended(new ArithmeticException());
        List<String> current = new ArrayList<>();

        call.outcome()
                .span()
                .orElseThrow()
                .run(() -> current.add(Span.current().getSpanContext().getSpanId()));

        assertThat(current).containsExactly(SPANS.getFinishedSpanItems().get(0).getSpanId());
        assertThat(Span.current().getSpanContext().isValid()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "00-" + TRACE + "-" + PRODUCER + "-01, 1",
        "00-" + TRACE + "-" + PRODUCER + "-00, 0",
        "nonsense, 1",
        ", 1"
    })
    void aSendHasASpanUnlessItsRequestWasNotSampled(String traceparent, int spans) {
        turnOn();
        RelayListener sends =
                Spans.ofSends(container, channel -> Optional.empty()).orElseThrow();
        OutboxMessage.Builder message = OutboxMessage.about("order", "7")
                .channel("orders")
                .type("placed")
                .json("{}");
        if (traceparent != null) {
            message.header("traceparent", traceparent);
        }
        OutboxEvent event = new OutboxEvent(
                new UUID(0, 1), message.build(), OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);

        ParentSpan.unsampled().run(() -> {
            sends.sent(event);
            sends.acked(event, 1);
        });

        assertThat(SPANS.getFinishedSpanItems()).hasSize(spans);
    }

    private static Call callOf(EventMetadata event) {
        return new Call(
                "orders",
                "billing",
                "shop.Billing.on",
                new Envelope(event, new byte[0]),
                new CallOutcome(Runnable.class.getMethods()[0]),
                tenant -> Optional.empty());
    }

    private static void turnOn() {
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        resolver.releaseConfig(resolver.getConfig());
        resolver.registerConfig(
                new SmallRyeConfigBuilder()
                        .withDefaultValue("otel.sdk.disabled", "false")
                        .build(),
                Thread.currentThread().getContextClassLoader());
    }
}
