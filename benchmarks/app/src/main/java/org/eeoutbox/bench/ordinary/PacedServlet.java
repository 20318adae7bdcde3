package org.eeoutbox.bench.ordinary;

import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/** Runs transactions of one kind at a steady rate, and responds with the nanoseconds of CPU time that they took in this thread. */
@WebServlet("/run")
public class PacedServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final int ACCOUNTS = 200;

    @Inject
    @SuppressWarnings("NullAway.Init")
    transient Bank bank;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        int events = Integer.parseInt(request.getParameter("events"));
        int first = Integer.parseInt(request.getParameter("first"));
        int transactions = Integer.parseInt(request.getParameter("transactions"));
        long interval = 1_000_000_000L / Integer.parseInt(request.getParameter("rate"));
        IntConsumer transaction =
                switch (request.getParameter("kind")) {
                    case "by-hand" -> bank::byHand;
                    case "retrying" -> account -> bank.retrying(account, events);
                    case "parking" -> bank::parking;
                    default -> throw new ServletException("No such kind: " + request.getParameter("kind"));
                };
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpu = 0;
        long start = System.nanoTime();
        for (int i = 1; i <= transactions; i++) {
            long before = threads.getCurrentThreadCpuTime();
            transaction.accept((first + i) % ACCOUNTS);
            cpu += threads.getCurrentThreadCpuTime() - before;
            while (System.nanoTime() - start < i * interval) {
                LockSupport.parkNanos(start + i * interval - System.nanoTime());
            }
        }
        response.getWriter().print(cpu);
    }
}
