package org.eeoutbox.tests.liberty.watch;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Receives metrics by OTLP over HTTP, and keeps the latest of each under its names in Prometheus. Thread-safe. */
final class OtlpMetrics implements AutoCloseable {

    private static final AggregationTemporality CUMULATIVE = AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;

    private final Map<String, Metric> latest = new ConcurrentHashMap<>();
    private final HttpServer server;

    OtlpMetrics() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot receive metrics", e);
        }
        server.createContext("/v1/metrics", exchange -> {
            try (InputStream body = exchange.getRequestBody()) {
                ExportMetricsServiceRequest.parseFrom(body).getResourceMetricsList().stream()
                        .flatMap(resource -> resource.getScopeMetricsList().stream())
                        .filter(scope -> scope.getScope().getName().equals("org.eeoutbox"))
                        .flatMap(scope -> scope.getMetricsList().stream())
                        .forEach(metric -> prometheusNames(metric).forEach(name -> latest.put(name, metric)));
            }
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    /** By OpenTelemetry's "Prometheus and OpenMetrics Compatibility", section "OTLP Metric points to Prometheus". */
    private static List<String> prometheusNames(Metric metric) {
        String unit =
                switch (metric.getUnit()) {
                    case "" -> "";
                    case "s" -> "_seconds";
                    default -> "_" + metric.getUnit();
                };
        String name = metric.getName().replace('.', '_') + unit;
        if (metric.getSum().getIsMonotonic() && metric.getSum().getAggregationTemporality() == CUMULATIVE) {
            return List.of(name + "_total");
        }
        if (metric.getHistogram().getAggregationTemporality() == CUMULATIVE) {
            return List.of(name + "_bucket", name + "_sum", name + "_count");
        }
        return metric.hasGauge() ? List.of(name) : List.of();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    Map<String, Metric> latest() {
        return Map.copyOf(latest);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
