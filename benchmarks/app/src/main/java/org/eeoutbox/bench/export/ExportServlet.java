package org.eeoutbox.bench.export;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Fires events as fast as one thread can, in transactions of a hundred. */
@WebServlet("/fire")
public class ExportServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final int PER_TRANSACTION = 100;

    @Inject
    @SuppressWarnings("NullAway.Init")
    transient Exports exports;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        int events = Integer.parseInt(request.getParameter("events"));
        for (int from = 0; from < events; from += PER_TRANSACTION) {
            exports.fire(request.getParameter("way"), from, Math.min(from + PER_TRANSACTION, events));
        }
    }
}
