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

/** Events that only the sales WAR has, on the default channel and on one of its own, and their consumers. */
@NullMarked
@ApplicationScoped
public class Sales {

    @Outboxed(aggregate = "sales", type = "sales.changed")
    public record Changed(@AggregateId String id) {}

    @Outboxed(aggregate = "sales-report", type = "sales.reported", channel = "sales")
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
    @Idempotent("sales")
    public void onChanged(Changed event) {
        effects.insert("sales.changed", event.id());
    }

    @Incoming("sales")
    @Idempotent("sales")
    public void onReported(Reported event) {
        effects.insert("sales.reported", event.id());
    }

    @WebServlet("/do/fire")
    public static class Fire extends HttpServlet {

        private static final long serialVersionUID = 1L;

        @Inject
        transient Sales sales;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            sales.fire(request.getParameter("id"));
            response.getWriter().print("done");
        }
    }
}
