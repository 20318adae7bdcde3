package org.eeoutbox.bench.suite.isolation;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** The HTTP service that the sick consumer of {@code bin/bench isolation} calls with each order's id. Thread-safe. */
@NullMarked
final class PaymentService implements AutoCloseable {

    /** Part of the id of an order for which the faults for poison fail. */
    static final String POISON = "poison";

    /** How long a call takes to fail with {@link Fault#FAILS_SOON_FOR_POISON}. */
    static final int SOON_MILLIS = 80;

    private static final int OK = 204;
    private static final int UNAVAILABLE = 503;

    enum Fault {
        NONE,
        DOWN,
        FAILS_SLOWLY,
        FAILS_SLOWLY_FOR_POISON,
        FAILS_AT_ONCE_FOR_POISON,
        FAILS_SOON_FOR_POISON,
        SLOW,
        /** Responds only when the fault ends, and then with an error, like a service that is restarted. */
        HANGS
    }

    private record Period(Fault fault, CountDownLatch ended) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger failures = new AtomicInteger();
    private final HttpServer server;
    private volatile Period period = new Period(Fault.NONE, new CountDownLatch(1));

    PaymentService() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.setExecutor(threads);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** How many calls have failed so far. */
    int failures() {
        return failures.get();
    }

    synchronized void set(Fault fault) {
        Period previous = period;
        period = new Period(fault, new CountDownLatch(1));
        previous.ended().countDown();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            int status = status(exchange.getRequestURI().getPath());
            failures.addAndGet(status == OK ? 0 : 1);
            exchange.sendResponseHeaders(status, -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int status(String order) throws InterruptedException {
        Period current = period;
        return switch (current.fault()) {
            case NONE -> OK;
            case DOWN -> UNAVAILABLE;
            case FAILS_SLOWLY -> after(4_000, UNAVAILABLE);
            case FAILS_SLOWLY_FOR_POISON -> order.contains(POISON) ? after(4_000, UNAVAILABLE) : OK;
            case FAILS_AT_ONCE_FOR_POISON -> order.contains(POISON) ? UNAVAILABLE : OK;
            case FAILS_SOON_FOR_POISON -> order.contains(POISON) ? after(SOON_MILLIS, UNAVAILABLE) : OK;
            case SLOW -> after(2_000, OK);
            case HANGS -> {
                current.ended().await();
                yield UNAVAILABLE;
            }
        };
    }

    private static int after(long millis, int status) throws InterruptedException {
        Thread.sleep(millis);
        return status;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
