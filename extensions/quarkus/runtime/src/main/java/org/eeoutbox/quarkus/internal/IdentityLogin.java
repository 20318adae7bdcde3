package org.eeoutbox.quarkus.internal;

import io.quarkus.arc.Arc;
import io.quarkus.security.ForbiddenException;
import io.quarkus.security.UnauthorizedException;
import io.quarkus.security.identity.SecurityIdentity;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.host.HostLogin;

/** A bean only in an application that has Quarkus's security. Thread-safe. */
@Singleton
public class IdentityLogin implements HostLogin {

    private final SecurityIdentity identity;

    IdentityLogin(SecurityIdentity identity) {
        this.identity = identity;
    }

    @Override
    public Optional<String> callerInAnyRole(List<String> roles) {
        if (!Arc.container().requestContext().isActive()
                || identity.isAnonymous()
                || roles.stream().noneMatch(identity::hasRole)) {
            return Optional.empty();
        }
        return Optional.of(identity.getPrincipal().getName());
    }

    @Override
    public String advice() {
        return "Call them in a request whose SecurityIdentity has that role.";
    }

    @Override
    public Optional<RuntimeException> denial() {
        if (!Arc.container().requestContext().isActive()) {
            return Optional.empty();
        }
        return Optional.of(
                identity.isAnonymous()
                        ? new UnauthorizedException("The caller has not logged in.")
                        : new ForbiddenException("The caller lacks the outbox's role."));
    }
}
