package shop;

import io.quarkus.security.spi.runtime.AuthenticationSuccessEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxRoleRequiredException;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Leaves the check of the roles to the outbox. */
@Path("admin")
public class Admin {
    private final Set<String> logins = ConcurrentHashMap.newKeySet();

    @Inject
    OutboxOperations operations;

    @Inject
    OutboxInspection inspection;

    @POST
    @Path("pause")
    public void pauseAndResume() {
        operations.pause("audit", Intent.because("REST"));
        operations.resume("audit", Intent.because("REST"));
    }

    @GET
    @Path("causes")
    public int causes() {
        return inspection.quarantineCauses().size();
    }

    @GET
    @Path("logins")
    public Set<String> logins() {
        return logins;
    }

    void loggedIn(@Observes AuthenticationSuccessEvent event) {
        logins.add(event.getSecurityIdentity().getPrincipal().getName());
    }

    @ServerExceptionMapper
    public Response refused(OutboxRoleRequiredException e) {
        return Response.status(403).entity(e.getMessage()).build();
    }
}
