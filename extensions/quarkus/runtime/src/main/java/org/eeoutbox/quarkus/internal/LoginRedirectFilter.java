package org.eeoutbox.quarkus.internal;

import io.quarkus.security.AuthenticationCompletionException;
import io.quarkus.security.AuthenticationRedirectException;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Completes an OIDC login to the console. With {@code quarkus.http.auth.proactive=false}, the login runs inside the servlet and ends
 * with an exception, which Undertow would turn into a 500.
 */
public class LoginRedirectFilter implements Filter {

    /** For Undertow. */
    public LoginRedirectFilter() {}

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletResponse http = (HttpServletResponse) response;
        try {
            chain.doFilter(request, response);
        } catch (AuthenticationRedirectException redirect) {
            send(redirect, http);
        } catch (AuthenticationCompletionException failed) {
            // Another challenge could send the browser to the provider and back forever.
            http.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            http.setContentType("text/plain;charset=UTF-8");
            http.getWriter().println("The login was not completed. Open the console again to retry.");
        }
    }

    private static void send(AuthenticationRedirectException redirect, HttpServletResponse response)
            throws IOException {
        response.setStatus(redirect.getCode());
        response.setHeader("Cache-Control", "no-store");
        if (redirect.getCode() == HttpServletResponse.SC_OK) {
            // For a logout by form post, Quarkus puts a page in place of the URI.
            response.setContentType("text/html;charset=UTF-8");
            response.getWriter().print(redirect.getRedirectUri());
        } else {
            response.setHeader("Location", redirect.getRedirectUri());
        }
    }
}
