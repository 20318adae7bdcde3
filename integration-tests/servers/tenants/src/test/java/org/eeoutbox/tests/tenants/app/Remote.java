package org.eeoutbox.tests.tenants.app;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Optional;
import org.eeoutbox.examples.tenants.TenantContext;

/** The tests' way into the application. It enters any tenant, also one that the bean does not know. */
@WebServlet("/remote/*")
public class Remote extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Inject
    transient Actions actions;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        request.setCharacterEncoding("UTF-8");
        response.setContentType("text/plain; charset=UTF-8");
        TenantContext.set(Optional.ofNullable(request.getParameter("tenant")));
        try {
            response.getWriter().print(run(request));
        } catch (Exception e) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
            e.printStackTrace(response.getWriter());
        } finally {
            TenantContext.set(Optional.empty());
        }
    }

    private Object run(HttpServletRequest request) {
        switch (request.getPathInfo()) {
            case "/fire" -> actions.fire(request.getParameter("channel"), order(request), total(request));
            case "/callback" -> actions.fireFromCallback(order(request), total(request));
            case "/schedule" -> actions.schedule(order(request), total(request));
            case "/allow" -> Consumers.ALLOWED.add(order(request));
            case "/tenants" -> System.setProperty("shop.tenants", request.getParameter("names"));
            case "/reset" -> System.clearProperty("shop.tenants");
            case "/cancel" -> {
                return actions.cancel(order(request));
            }
            case "/failed" -> {
                return Consumers.FAILED.contains(order(request));
            }
            default -> throw new IllegalArgumentException("There is no such action.");
        }
        return "";
    }

    private static long order(HttpServletRequest request) {
        return Long.parseLong(request.getParameter("order"));
    }

    private static BigDecimal total(HttpServletRequest request) {
        return new BigDecimal(request.getParameter("total"));
    }
}
