package org.eeoutbox.examples.recipes;

import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;

/** A user who has logged in, or nobody if the name is null. */
record Caller(String name) implements SecurityContext {

    @Override
    public Principal getUserPrincipal() {
        return name == null ? null : () -> name;
    }

    @Override
    public boolean isUserInRole(String role) {
        return false;
    }

    @Override
    public boolean isSecure() {
        return false;
    }

    @Override
    public String getAuthenticationScheme() {
        return BASIC_AUTH;
    }
}
