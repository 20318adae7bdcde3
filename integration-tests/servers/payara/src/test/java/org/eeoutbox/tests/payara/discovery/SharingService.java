package org.eeoutbox.tests.payara.discovery;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.util.List;
import java.util.logging.Logger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.OutboxException;
import org.eeoutbox.tests.payara.discovery.SharedEvents.Charged;
import org.eeoutbox.tests.payara.discovery.SharedEvents.Ordered;
import org.eeoutbox.tests.payara.discovery.SharedEvents.Shipped;
import org.jspecify.annotations.NullMarked;

/** Consumes one of the {@link SharedEvents}, and tries to fire them all. */
@NullMarked
@ApplicationScoped
public class SharingService {

    @Inject
    Event<Object> events;

    @Transactional
    public void fire(Object event) {
        events.fire(event);
    }

    @Incoming("orders")
    public void on(Ordered event) {
        Logger.getLogger("service").info("Received " + event);
    }

    @WebServlet("/fire")
    public static class Page extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Inject
        transient SharingService service;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            for (Object event : List.of(new Ordered("1"), new Shipped("2"), new Charged("3", "4111"))) {
                try {
                    service.fire(event);
                } catch (OutboxException e) {
                    response.getWriter().println(e.getMessage());
                }
            }
        }
    }
}
