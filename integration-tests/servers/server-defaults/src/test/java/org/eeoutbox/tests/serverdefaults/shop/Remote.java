package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

@WebServlet("/remote/*")
public class Remote extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Inject
    transient Office office;

    @Inject
    transient Mailbox mailbox;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        String channel = request.getParameter("channel");
        try {
            switch (request.getPathInfo()) {
                case "/fire" ->
                    office.fire(
                            channel, number(request, "first"), number(request, "last"), number(request, "aggregates"));
                case "/browse" -> office.browse();
                case "/cached" -> response.getWriter().print(office.isCached());
                case "/mails" -> mailbox.from(channel).forEach(response.getWriter()::println);
                default -> response.sendError(HttpServletResponse.SC_NOT_FOUND);
            }
        } catch (ReflectiveOperationException e) {
            throw new ServletException(e);
        }
    }

    private static int number(HttpServletRequest request, String name) {
        return Integer.parseInt(request.getParameter(name));
    }
}
