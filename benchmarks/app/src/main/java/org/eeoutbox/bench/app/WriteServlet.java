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
import java.util.concurrent.ExecutionException;
import org.eeoutbox.bench.kit.Pacer;

/** Commits events at a steady rate, and answers when each had committed. */
@WebServlet("/write")
public class WriteServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    transient Writer writer;

    @Resource
    transient ManagedThreadFactory threads;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        Pacer.Pace pace = new Pacer.Pace(
                number(request, "first"),
                number(request, "events"),
                number(request, "rate"),
                number(request, "together"));
        try {
            response.getWriter()
                    .print(Pacer.run(
                            threads,
                            pace,
                            request.getParameter("debezium") == null ? writer::write : writer::writeForDebezium));
        } catch (ExecutionException e) {
            throw new ServletException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException(e);
        }
    }

    private static int number(HttpServletRequest request, String name) {
        return Integer.parseInt(request.getParameter(name));
    }
}
