package org.eeoutbox.console;

import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;

/**
 * Serves the console to callers whom the container has authenticated. The web fragment maps it to
 * {@code /outbox-console/*}; a mapping for the servlet {@code outbox-console} in {@code web.xml} replaces that.
 */
public class ConsoleServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final String API = "api/";

    /**
     * The policy has no {@code form-action}: Chromium applies it to a submission's redirects, and so would block a login on
     * another origin. A form cannot be pointed elsewhere, because the templates escape every value and begin each
     * form's address with the console's own path, which {@code base-uri} keeps on this origin.
     */
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                            + " base-uri 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options", "nosniff",
            "Referrer-Policy", "same-origin",
            "Cache-Control", "no-store");

    @Inject
    transient Backend backend;

    transient DashboardCache dashboards = new DashboardCache(System::nanoTime);
    transient PrivilegeNotices privileges = new PrivilegeNotices(System::nanoTime);

    /** For the container. */
    public ConsoleServlet() {}

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = Objects.requireNonNullElse(request.getPathInfo(), "/").substring(1);
        String assetType = Resources.assetType(path);
        boolean api = path.startsWith(API);
        Exchange exchange = new Exchange(request, response);
        if (assetType == null && (movesQueryBeforeLogin(exchange) || challenge(request, response))) {
            return;
        }
        HEADERS.forEach(response::setHeader);
        Frontend frontend = api ? new JsonApi(backend, exchange) : new Pages(backend, exchange, dashboards, privileges);
        try {
            if (assetType != null) {
                exchange.allow("GET", "HEAD");
                response.setHeader("Cache-Control", "max-age=300");
                exchange.write(200, assetType, Resources.text(path));
            } else {
                authorize(exchange);
                frontend.serve(api ? path.substring(API.length()) : path);
            }
        } catch (RuntimeException e) {
            frontend.fail(HttpError.of(e));
        }
        if (request.getMethod().equals("POST")) {
            dashboards.clear();
        }
    }

    /** Sends a page's query into its path, where the login cannot lose it, and returns whether it has done so. */
    private static boolean movesQueryBeforeLogin(Exchange exchange) {
        PageAddress address = PageAddress.of(exchange.request);
        boolean moves =
                exchange.request.getMethod().equals("GET") && address.hasMovableQuery() && !address.isLoginResponse();
        if (moves) {
            exchange.redirect(303, address.location());
        }
        return moves;
    }

    /**
     * Starts the application's login, and returns whether that has produced the response. A security constraint would
     * not do: a server with security turned off ignores it, and one without a login shows an unexplained error.
     */
    private static boolean challenge(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getUserPrincipal() != null) {
            return false;
        }
        if (request.getHeader("Authorization") == null && DefaultLogin.appliesTo(request.getServletContext())) {
            response.setHeader("WWW-Authenticate", DefaultLogin.CHALLENGE);
            return false;
        }
        IntegratedJaspi.warnOnce(request.getServletContext());
        try {
            if (request.authenticate(response)) {
                return false;
            }
        } catch (ServletException e) {
            Log.named("org.eeoutbox.console")
                    .log(System.Logger.Level.DEBUG, "OUTBOX-602 The container started no login.", e);
        }
        return response.isCommitted() || response.containsHeader("Location");
    }

    private static void authorize(Exchange exchange) {
        if (exchange.user().isEmpty() && exchange.response.containsHeader("WWW-Authenticate")) {
            // Some servers ask for a password even if nobody has one.
            throw new HttpError(401, "Log in to use the console. If the application has no users yet, add a login.");
        } else if (exchange.user().isEmpty()) {
            throw new HttpError(
                    403,
                    "The console is closed, because the server asked for no login. Add an authentication mechanism to the application.");
        } else if (!exchange.mayRead()) {
            throw new HttpError(
                    403,
                    "You need the role " + OutboxInspection.VIEWER_ROLE + " to read, or " + OutboxOperations.ROLE
                            + " to make changes. Ask your administrator for one.");
        }
    }
}
