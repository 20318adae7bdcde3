package org.eeoutbox.relay.health;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * The three checks of MicroProfile Health. Marked, though it is none of them: Payara asks nothing of an application in which
 * it finds neither such a mark nor a REST resource.
 */
@Readiness
public abstract class HealthChecks {

    private HealthChecks() {}

    /** The liveness check. The supplier is empty until the node has started. */
    public static HealthCheck relay(Supplier<Optional<NodeStatus>> node) {
        return check("outbox-relay", node, RelayHealth::live, true);
    }

    /** The readiness check of the database. */
    public static HealthCheck tables(Supplier<Optional<NodeStatus>> node) {
        return check("outbox-tables", node, RelayHealth::ready, false);
    }

    /** The readiness check of the channels. */
    public static HealthCheck channels(Supplier<Optional<NodeStatus>> node) {
        return check("outbox-channels", node, RelayHealth::channels, true);
    }

    private static HealthCheck check(
            String name,
            Supplier<Optional<NodeStatus>> node,
            Function<NodeStatus, Verdict> rule,
            boolean upWhileStarting) {
        return () -> response(name, node.get().map(rule).orElse(Verdict.of(upWhileStarting, "relay", "starting")));
    }

    private static HealthCheckResponse response(String name, Verdict verdict) {
        HealthCheckResponseBuilder response = HealthCheckResponse.named(name).status(verdict.up());
        verdict.data().forEach(response::withData);
        return response.build();
    }
}
