package org.eeoutbox.stores;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/** POST runs one transaction, and GET counts those that are running. */
@WebServlet("/entries")
public class LedgerServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    private final AtomicInteger running = new AtomicInteger();

    @Inject
    @SuppressWarnings("NullAway.Init")
    transient Ledger ledger;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) {
        Ledger.Entry entry = new Ledger.Entry(
                request.getParameter("tenant"),
                request.getParameter("account"),
                request.getParameter("key"),
                Boolean.parseBoolean(request.getParameter("flaky")));
        boolean rollBack = Boolean.parseBoolean(request.getParameter("roll-back"));
        running.incrementAndGet();
        try {
            TenantContext.runAs(entry.tenant(), () -> ledger.post(entry, rollBack));
        } catch (RuntimeException e) {
            // Only the database knows whether it has committed.
            response.setStatus(HttpServletResponse.SC_CONFLICT);
        } finally {
            running.decrementAndGet();
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(running.get());
    }
}
