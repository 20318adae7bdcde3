package org.eeoutbox.console;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.realm.GenericPrincipal;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.valves.ValveBase;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;

/** A console behind a proxy that logs its one operator in. The login page is on another port, and thus on another origin. */
@NullMarked
final class LoginProxy implements AutoCloseable {

    static final String LOGIN_BUTTON = "Log in";

    private final Tomcat tomcat = new Tomcat();
    private final Connector console = connector();
    private final Connector login = connector();

    private volatile boolean loggedIn = true;
    private volatile int redirectStatus = 302;
    private volatile String appended = "";
    private volatile String requested = "/";

    LoginProxy() {
        tomcat.setSilent(true);
        tomcat.setBaseDir("target/tomcat-sso");
        tomcat.setConnector(console);
        tomcat.getService().addConnector(login);
        EmbeddedConsole.deploy(tomcat, "/shop", new ConsoleServlet());
        tomcat.getEngine().getPipeline().addValve(new Gate());
        try {
            tomcat.start();
        } catch (LifecycleException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Connector connector() {
        Connector connector = new Connector();
        connector.setPort(0);
        connector.setProperty("address", "127.0.0.1");
        return connector;
    }

    private static String origin(Connector connector) {
        return "http://127.0.0.1:" + connector.getLocalPort();
    }

    URI console() {
        return URI.create(origin(console) + "/shop/ops/");
    }

    String loginOrigin() {
        return origin(login);
    }

    void endSession() {
        loggedIn = false;
    }

    /** Redirects with 307, so that the browser repeats a POST at the login, which sends it straight back. */
    void renewSessionsSilently() {
        redirectStatus = 307;
    }

    /** Adds parameters to the address to which the login returns. */
    void append(String query) {
        appended = query;
    }

    @Override
    public void close() throws LifecycleException {
        tomcat.stop();
        tomcat.destroy();
    }

    private final class Gate extends ValveBase {

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            if (request.getLocalPort() == login.getLocalPort()) {
                serveLogin(request, response);
            } else if (loggedIn || request.getRequestURI().contains("/assets/")) {
                request.setUserPrincipal(new GenericPrincipal("operator", List.of(OutboxOperations.ROLE)));
                getNext().invoke(request, response);
            } else {
                requested = request.getRequestURI() + "?" + Objects.requireNonNullElse(request.getQueryString(), "");
                redirect(response, loginOrigin() + "/login");
            }
        }

        private void serveLogin(Request request, Response response) throws IOException {
            if (request.getMethod().equals("POST")) {
                loggedIn = true;
                redirect(response, origin(console) + requested + "&" + appended);
            } else {
                response.setContentType("text/html");
                response.getWriter()
                        .write("<main><h1>Login</h1><form method=post><button>" + LOGIN_BUTTON
                                + "</button></form></main>");
            }
        }

        private void redirect(Response response, String location) {
            response.setStatus(redirectStatus);
            response.setHeader("Location", location);
        }
    }
}
