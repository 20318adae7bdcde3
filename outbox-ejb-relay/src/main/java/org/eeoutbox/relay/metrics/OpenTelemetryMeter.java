package org.eeoutbox.relay.metrics;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.api.metrics.ObservableDoubleGauge;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** The metrics of OpenTelemetry. An instrument with several sets of tags is made once. */
final class OpenTelemetryMeter implements Meter {

    private static final String SCOPE = "org.eeoutbox";

    private final io.opentelemetry.api.metrics.Meter meter;
    private final Map<Metric, Map<Attributes, DoubleSupplier>> gauges = new EnumMap<>(Metric.class);
    private final Map<Metric, ObservableDoubleGauge> shown = new EnumMap<>(Metric.class);

    OpenTelemetryMeter(OpenTelemetry telemetry) {
        this.meter = telemetry.getMeter(SCOPE);
    }

    /** An SDK that is disabled, or has no exporter for metrics, returns the API's no-op meter. */
    static boolean exports(OpenTelemetry telemetry) {
        return telemetry.getMeter(SCOPE).getClass()
                != MeterProvider.noop().get(SCOPE).getClass();
    }

    @Override
    public String name() {
        return "OpenTelemetry";
    }

    @Override
    public LongConsumer recorder(Metric metric, String... values) {
        Attributes tags = tags(metric, values);
        if (metric.kind() == Metric.Kind.COUNTER) {
            LongCounter counter = meter.counterBuilder(metric.id())
                    .setDescription(metric.description())
                    .build();
            // A series is exported only after its first measurement, and Prometheus' increase() would miss that one.
            counter.add(0, tags);
            return more -> counter.add(more, tags);
        }
        DoubleHistogramBuilder builder = meter.histogramBuilder(metric.id())
                .setDescription(metric.description())
                .setUnit(metric.inSeconds() ? "s" : "");
        DoubleHistogram histogram = withBounds(builder, metric).build();
        return number -> histogram.record(metric.shown(number), tags);
    }

    /** The default bounds are meant for milliseconds. By reflection, because the oldest supported API lacks the method. */
    private static DoubleHistogramBuilder withBounds(DoubleHistogramBuilder builder, Metric metric) {
        List<Double> bounds =
                LongStream.of(metric.bounds()).mapToObj(metric::shown).toList();
        try {
            return (DoubleHistogramBuilder) DoubleHistogramBuilder.class
                    .getMethod("setExplicitBucketBoundariesAdvice", List.class)
                    .invoke(builder, bounds);
        } catch (NoSuchMethodException olderApi) {
            return builder;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot set the bucket bounds of " + metric.id(), e);
        }
    }

    @Override
    public synchronized void gauge(Metric metric, DoubleSupplier value, String... values) {
        gauges.computeIfAbsent(metric, ignored -> new LinkedHashMap<>()).put(tags(metric, values), value);
        shown.computeIfAbsent(metric, this::show);
    }

    private ObservableDoubleGauge show(Metric metric) {
        // Prometheus would have "ratio" in the name of a gauge whose unit is "1".
        return meter.gaugeBuilder(metric.id())
                .setDescription(metric.description())
                .setUnit(metric.inSeconds() ? "s" : "")
                .buildWithCallback(to -> values(metric).forEach((tags, value) -> {
                    double now = value.getAsDouble();
                    if (!Double.isNaN(now)) {
                        to.record(now, tags);
                    }
                }));
    }

    private synchronized Map<Attributes, DoubleSupplier> values(Metric metric) {
        return Map.copyOf(gauges.get(metric));
    }

    private static Attributes tags(Metric metric, String... values) {
        AttributesBuilder tags = Attributes.builder();
        for (int i = 0; i < values.length; i++) {
            tags.put(metric.tags().get(i), values[i]);
        }
        return tags.build();
    }

    @Override
    public synchronized void close() {
        shown.values().forEach(ObservableDoubleGauge::close);
    }
}
