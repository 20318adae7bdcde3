package shop;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Has neither a role check nor an exception mapper. */
@Path("support")
public class Support {
    @Inject
    OutboxOperations operations;

    @Inject
    OutboxInspection inspection;

    @GET
    @Path("causes")
    public int causes() {
        return inspection.quarantineCauses().size();
    }

    @GET
    @Path("pause")
    public String pause() {
        operations.pause("orders", Intent.because("REST"));
        return "paused";
    }

    /** Maps every failure itself. */
    @Path("mapped")
    public static class Mapped {
        @Inject
        OutboxInspection inspection;

        @GET
        public int causes() {
            return inspection.quarantineCauses().size();
        }

        @ServerExceptionMapper
        public Response failed(RuntimeException e) {
            return Response.status(409).entity(e.getClass().getSimpleName()).build();
        }
    }
}
