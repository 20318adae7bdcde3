package org.eeoutbox.bench.app;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import org.eeoutbox.bench.kit.ClosedLoop;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Controls the business load: {@code /load/start?threads=8&accounts=10000}, {@code /load/window}, which returns the
 * transactions per second and their p99 in milliseconds since the previous call, and {@code /load/stop}.
 */
@WebServlet("/load/*")
@NullMarked
public class LoadServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    transient @Nullable Writer writer;

    @Resource
    transient @Nullable ManagedThreadFactory threads;

    private transient @Nullable ClosedLoop load;

    @Override
    protected synchronized void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        switch (String.valueOf(request.getPathInfo())) {
            case "/start" -> start(number(request, "threads"), number(request, "accounts"));
            case "/window" -> {
                ClosedLoop.Result result =
                        Objects.requireNonNull(load, "The load is not running").nextWindow();
                response.getWriter().print(result.perSecond() + " " + result.p99Millis());
            }
            case "/stop" -> stop();
            default -> response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }

    private void start(int count, int accounts) throws ServletException {
        stop();
        Writer business = Objects.requireNonNull(writer);
        load = ClosedLoop.start(
                Objects.requireNonNull(threads),
                count,
                System::nanoTime,
                () -> business.credit(ThreadLocalRandom.current().nextInt(accounts)));
    }

    private void stop() throws ServletException {
        ClosedLoop running = load;
        load = null;
        try {
            if (running != null) {
                running.stop();
            }
        } catch (ExecutionException e) {
            throw new ServletException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException(e);
        }
    }

    private static int number(HttpServletRequest request, String name) {
        return Integer.parseInt(request.getParameter(name));
    }
}
