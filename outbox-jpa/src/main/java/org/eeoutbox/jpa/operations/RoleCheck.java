package org.eeoutbox.jpa.operations;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.UnsatisfiedResolutionException;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxRoleRequiredException;
import org.eeoutbox.internal.host.HostLogin;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;

/** Returns the caller's name, or throws {@link OutboxRoleRequiredException}. Loads without Jakarta Security. */
@NullMarked
final class RoleCheck {

    private RoleCheck() {}

    static String operator(Instance<Object> beans) {
        return require(beans, List.of(OutboxOperations.ROLE));
    }

    static String viewer(Instance<Object> beans) {
        return require(beans, List.of(OutboxOperations.ROLE, OutboxInspection.VIEWER_ROLE));
    }

    private static String require(Instance<Object> beans, List<String> roles) {
        String need = "Operations on the outbox need the role '" + String.join("' or '", roles) + "'";
        Instance<HostLogin> host = beans.select(HostLogin.class);
        if (host.isResolvable()) {
            return host.get()
                    .callerInAnyRole(roles)
                    .or(() -> suppliedCaller(beans, roles))
                    .or(() -> webCaller(beans, roles))
                    .orElseThrow(() -> new OutboxRoleRequiredException(
                            need + ". " + host.get().advice(),
                            host.get().denial().orElse(null)));
        }
        try {
            return ContainerCaller.inAnyRole(beans, roles)
                    .or(() -> webCaller(beans, roles))
                    .orElseThrow(() -> new OutboxRoleRequiredException(need + ". Grant it to the caller."));
        } catch (LinkageError | UnsatisfiedResolutionException e) {
            return webCaller(beans, roles)
                    .orElseThrow(() -> new OutboxRoleRequiredException(
                            need + ", but Jakarta Security is unavailable."
                                    + " Enable it; on Open Liberty, add the feature appSecurity-5.0.",
                            e));
        }
    }

    /** On a host without Jakarta Security, the application may supply a {@code SecurityContext} itself. */
    private static Optional<String> suppliedCaller(Instance<Object> beans, List<String> roles) {
        try {
            return ContainerCaller.inAnyRole(beans, roles);
        } catch (LinkageError | UnsatisfiedResolutionException absent) {
            return Optional.empty();
        }
    }

    /**
     * The user of the current HTTP request, if in one of the roles. Jakarta Security may be off although the server has
     * logged the user in, and on Payara it misses the roles in the first request after a form login.
     */
    private static Optional<String> webCaller(Instance<Object> beans, List<String> roles) {
        try {
            HttpServletRequest request = beans.select(HttpServletRequest.class).get();
            return Optional.ofNullable(request.getUserPrincipal())
                    .filter(user -> roles.stream().anyMatch(request::isUserInRole))
                    .map(Principal::getName);
        } catch (LinkageError | RuntimeException noRequest) {
            return Optional.empty();
        }
    }
}
