package org.eeoutbox.bench.isolation;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** {@code /change} fires an event, and {@code /stock} is the request whose latency is measured. */
@WebServlet({"/change", "/stock"})
public class OrderDeskServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    @SuppressWarnings("NullAway.Init")
    transient OrderDesk desk;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getServletPath().equals("/stock")) {
            response.getWriter().print(desk.stock());
        } else {
            desk.change(
                    request.getParameter("channel"),
                    request.getParameter("order"),
                    Integer.parseInt(request.getParameter("change")));
        }
    }
}
