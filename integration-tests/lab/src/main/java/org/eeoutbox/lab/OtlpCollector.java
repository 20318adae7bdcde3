package org.eeoutbox.lab;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.NullMarked;

/** Receives spans and log records as a collector does, by OTLP over HTTP. Needs opentelemetry-proto. Thread-safe. */
@NullMarked
public final class OtlpCollector implements AutoCloseable {

    private interface Reader {
        void read(InputStream body) throws IOException;
    }

    private final Queue<Span> spans = new ConcurrentLinkedQueue<>();
    private final Queue<LogRecord> logs = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    /** Listens on a free port of the loopback interface. */
    public OtlpCollector() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot receive spans", e);
        }
        serve(
                "/v1/traces",
                body -> ExportTraceServiceRequest.parseFrom(body).getResourceSpansList().stream()
                        .flatMap(resource -> resource.getScopeSpansList().stream())
                        .forEach(scope -> spans.addAll(scope.getSpansList())));
        serve(
                "/v1/logs",
                body -> ExportLogsServiceRequest.parseFrom(body).getResourceLogsList().stream()
                        .flatMap(resource -> resource.getScopeLogsList().stream())
                        .forEach(scope -> logs.addAll(scope.getLogRecordsList())));
        server.start();
    }

    private void serve(String path, Reader reader) {
        server.createContext(path, exchange -> {
            String encoding = exchange.getRequestHeaders().getFirst("Content-Encoding");
            try (InputStream body = "gzip".equals(encoding)
                    ? new GZIPInputStream(exchange.getRequestBody())
                    : exchange.getRequestBody()) {
                reader.read(body);
            }
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
    }

    /** The port on the loopback interface. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** All spans so far, in the order of their arrival. */
    public List<Span> spans() {
        return List.copyOf(spans);
    }

    /** The spans of the trace with a hexadecimal id. */
    public List<Span> spansOf(String traceId) {
        return spans.stream()
                .filter(span -> hex(span.getTraceId()).equals(traceId))
                .toList();
    }

    /** The log records of the trace with a hexadecimal id. */
    public List<LogRecord> logsOf(String traceId) {
        return logs.stream()
                .filter(line -> hex(line.getTraceId()).equals(traceId))
                .toList();
    }

    /** Writes an id as {@code traceparent} has it. */
    public static String hex(ByteString id) {
        return HexFormat.of().formatHex(id.toByteArray());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
