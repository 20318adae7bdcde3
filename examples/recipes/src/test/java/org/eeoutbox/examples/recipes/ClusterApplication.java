package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.ext.Provider;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** What {@link ClusterIT} deploys around the recipes. */
@ApplicationPath("api")
public class ClusterApplication extends Application {

    /** Stands in for a login. */
    @Provider
    @PreMatching
    public static class Login implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.setSecurityContext(new Caller(request.getHeaderString("Caller")));
        }
    }

    /** A local channel needs a consumer. */
    @ApplicationScoped
    public static class Consumers {
        @Incoming("reports")
        public void onReport(ReportDue report) {}

        @Incoming("refunds")
        public void onRefund(Refunds.RefundRequested refund) {}
    }

    @ApplicationScoped
    @Path("shipments")
    public static class Shipments {
        @Inject
        Event<OrderShipped> shipped;

        @GET
        public String ready() {
            return "ready";
        }

        @POST
        @Transactional
        public void ship() {
            shipped.fire(new OrderShipped("42"));
        }
    }
}
