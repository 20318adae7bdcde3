package org.eeoutbox.tests.ear;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import org.eeoutbox.Inbox;
import org.eeoutbox.ReceivedEvent;
import org.jspecify.annotations.NullMarked;

/** Fires an event, or calls an idempotent method, in the WAR that it is part of. */
@NullMarked
@WebServlet("/do/*")
public class ActionServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    transient Event<Object> events;

    @Inject
    transient Instance<Object> beans;

    @Inject
    transient Inbox inbox;

    @Inject
    transient SharedEjb ejb;

    @Inject
    transient Effects effects;

    @Inject
    transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        String id = request.getParameter("id");
        switch (request.getPathInfo()) {
            case "/fire" -> fire(new Transfer(id));
            case "/ledger" -> {
                Ledger ledger = beans.select(Ledger.class).get();
                ledger.called(id);
                ledger.calledWithRetry(id);
            }
            case "/ejb" -> ejb.once(id, () -> effects.insert("ejb", id));
            case "/inbox" -> inbox.process(ReceivedEvent.of(id), "inbox", () -> effects.insert("inbox", id));
            default -> throw new ServletException("No such action.");
        }
        response.getWriter().print("done");
    }

    private void fire(Transfer event) throws ServletException {
        try {
            transaction.begin();
            events.fire(event);
            transaction.commit();
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
