package org.eeoutbox.quarkus.internal;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.security.Principal;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.operations.OutboxOperations;

/**
 * Makes the developer an operator of the console. Only the build for dev mode installs it. Both the client's address and the
 * {@code Host} header must be local: dev mode may listen on all interfaces, and a foreign site can point its own name at 127.0.0.1.
 */
public class DevLoginFilter implements Filter {

    private static final Pattern LOCAL_HOST = Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");
    private static final Set<String> LOCAL_CLIENTS = Set.of("127.0.0.1", "::1", "0:0:0:0:0:0:0:1");

    /** For Undertow. */
    public DevLoginFilter() {}

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest http = (HttpServletRequest) request;
        boolean local = LOCAL_CLIENTS.contains(http.getRemoteAddr())
                && LOCAL_HOST.matcher(String.valueOf(http.getHeader("Host"))).matches();
        chain.doFilter(local ? new OfDeveloper(http) : http, response);
    }

    private static final class OfDeveloper extends HttpServletRequestWrapper {
        OfDeveloper(HttpServletRequest request) {
            super(request);
        }

        @Override
        public Principal getUserPrincipal() {
            return () -> "developer";
        }

        @Override
        public boolean isUserInRole(String role) {
            return role.equals(OutboxOperations.ROLE);
        }
    }
}
