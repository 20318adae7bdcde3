package org.eeoutbox.quarkus.internal;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Says why the console is closed in an application without Quarkus's security, where Undertow would send an empty 401. */
public class MissingLoginFilter implements Filter {

    /** For Undertow. */
    public MissingLoginFilter() {}

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(new WithoutLogin((HttpServletRequest) request), response);
    }

    private static final class WithoutLogin extends HttpServletRequestWrapper {
        WithoutLogin(HttpServletRequest request) {
            super(request);
        }

        @Override
        public boolean authenticate(HttpServletResponse response) throws IOException {
            response.setStatus(HttpServletResponse.SC_FORBIDDEN);
            response.setContentType("text/plain;charset=UTF-8");
            response.getWriter().println("The console is closed. " + MissingLogin.ADVICE);
            response.flushBuffer();
            return false;
        }
    }
}
