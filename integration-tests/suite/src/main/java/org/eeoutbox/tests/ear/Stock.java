package org.eeoutbox.tests.ear;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.io.IOException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Events that only the stock WAR has, on the default channel and on one of its own, and their consumers. */
@NullMarked
@ApplicationScoped
public class Stock {

    @Outboxed(aggregate = "stock", type = "stock.changed")
    public record Changed(@AggregateId String id) {}

    @Outboxed(aggregate = "stock-report", type = "stock.reported", channel = "stock")
    public record Reported(@AggregateId String id) {}

    @Inject
    Event<Changed> changed;

    @Inject
    Event<Reported> reported;

    @Inject
    Effects effects;

    @Transactional
    public void fire(String id) {
        changed.fire(new Changed(id));
        reported.fire(new Reported(id));
    }

    @Incoming("outbox")
    @Idempotent("stock")
    public void onChanged(Changed event) {
        effects.insert("stock.changed", event.id());
    }

    @Incoming("stock")
    @Idempotent("stock")
    public void onReported(Reported event) {
        effects.insert("stock.reported", event.id());
    }

    @WebServlet("/do/fire")
    public static class Fire extends HttpServlet {

        private static final long serialVersionUID = 1L;

        @Inject
        transient Stock stock;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            stock.fire(request.getParameter("id"));
            response.getWriter().print("done");
        }
    }
}
