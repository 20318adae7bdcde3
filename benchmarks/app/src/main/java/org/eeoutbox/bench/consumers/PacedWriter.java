package org.eeoutbox.bench.consumers;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.bench.kit.Pacer;
import org.eeoutbox.bench.kit.Payloads;

/** Commits one event per transaction at a steady rate, to some channels in turn, and responds with the commit times. */
@WebServlet("/write")
public class PacedWriter extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    @SuppressWarnings("NullAway.Init")
    transient Outbox outbox;

    @Resource
    transient UserTransaction transaction;

    @Resource
    transient ManagedThreadFactory threads;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        List<String> channels = List.of(request.getParameter("channels").split(",", -1));
        Pacer.Pace pace = new Pacer.Pace(
                0, Integer.parseInt(request.getParameter("events")), Integer.parseInt(request.getParameter("rate")), 1);
        try {
            response.getWriter().print(Pacer.run(threads, pace, events -> write(events.get(0), channels)));
        } catch (ExecutionException e) {
            throw new ServletException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException(e);
        }
    }

    private void write(Pacer.Event event, List<String> channels) throws Exception {
        // The backlogs' aggregates have sequences that capture does not know.
        String aggregate = "paced-" + event.aggregate();
        transaction.begin();
        outbox.append(OutboxMessage.about("order", aggregate)
                .channel(channels.get(event.number() % channels.size()))
                .type(Billing.TYPE)
                .json(Payloads.json(aggregate, event.number()))
                .build());
        transaction.commit();
    }
}
