package org.eeoutbox.stores;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Does what {@code bin/bench stores} asks for, and responds with numbers. */
@WebServlet("/bench/*")
public class BenchmarkServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final int EVENTS_PER_TRANSACTION = 10;

    @Inject
    @SuppressWarnings("NullAway.Init")
    transient Orders orders;

    @Inject
    @SuppressWarnings("NullAway.Init")
    transient NumberedTenants tenants;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String tenant = request.getParameter("tenant");
        response.getWriter()
                .print(
                        switch (request.getPathInfo()) {
                            case "/threads" ->
                                ManagementFactory.getThreadMXBean().getThreadCount();
                            case "/resize" -> resize(Integer.parseInt(request.getParameter("count")));
                            case "/write" -> write(tenant, Long.parseLong(request.getParameter("millis")));
                            case "/commit" -> commit(tenant, request.getParameter("prefix"));
                            default -> throw new IllegalArgumentException("Unknown path");
                        });
    }

    private int resize(int count) {
        tenants.resize(count);
        return tenants.stores().size();
    }

    /** Commits as fast as it can, and returns the number of events. */
    private long write(String tenant, long millis) {
        long events = 0;
        long start = System.nanoTime();
        while (System.nanoTime() - start < millis * 1_000_000) {
            TenantContext.runAs(tenant, () -> orders.place("order-", EVENTS_PER_TRANSACTION));
            events += EVENTS_PER_TRANSACTION;
        }
        return events;
    }

    /** Commits one event, and returns when the transaction began and ended, in microseconds of the epoch. */
    private String commit(String tenant, String prefix) {
        long begin = micros();
        TenantContext.runAs(tenant, () -> orders.place(prefix, 1));
        return begin + " " + micros();
    }

    private static long micros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }
}
