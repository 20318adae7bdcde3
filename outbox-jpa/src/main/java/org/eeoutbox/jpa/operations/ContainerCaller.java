package org.eeoutbox.jpa.operations;

import jakarta.enterprise.inject.Instance;
import jakarta.security.enterprise.SecurityContext;
import java.security.Principal;
import java.util.List;
import java.util.Optional;

/** Whom the container knows as the caller. Not a bean: a server may lack Jakarta Security as long as nobody operates. */
final class ContainerCaller {

    private ContainerCaller() {}

    /** The caller's name, if it has one of the roles. */
    static Optional<String> inAnyRole(Instance<Object> beans, List<String> roles) {
        SecurityContext context = beans.select(SecurityContext.class).get();
        Principal caller = context.getCallerPrincipal();
        return caller != null && roles.stream().anyMatch(context::isCallerInRole)
                ? Optional.of(caller.getName())
                : Optional.empty();
    }
}
