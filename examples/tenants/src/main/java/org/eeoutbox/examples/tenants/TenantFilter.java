package org.eeoutbox.examples.tenants;

import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.eeoutbox.spi.Tenants;

/** Trusts a header, to keep the example short. A real application takes the tenant from the authenticated user. */
@WebFilter("/api/*")
public class TenantFilter extends HttpFilter {
    private static final long serialVersionUID = 1;

    @Inject
    transient Tenants tenants;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Optional<String> tenant =
                Optional.ofNullable(request.getHeader("Tenant")).filter(tenants::exists);
        if (tenant.isEmpty()) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST, "The header Tenant must name a tenant.");
            return;
        }
        TenantContext.set(tenant);
        try {
            chain.doFilter(request, response);
        } finally {
            TenantContext.set(Optional.empty());
        }
    }
}
