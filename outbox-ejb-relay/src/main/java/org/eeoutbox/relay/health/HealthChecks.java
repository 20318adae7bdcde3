package org.eeoutbox.relay.health;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import java.lang.annotation.Annotation;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;

/**
 * The three checks of MicroProfile Health. Marked, though it is none of them: Payara asks nothing of an application in which
 * it finds neither such a mark nor a REST resource.
 */
@Readiness
abstract class HealthChecks {

    private HealthChecks() {}

    static void addTo(AfterBeanDiscovery discovery, Supplier<Optional<NodeStatus>> node) {
        add(discovery, Liveness.Literal.INSTANCE, "outbox-relay", check(node, RelayHealth::live, true));
        add(discovery, Readiness.Literal.INSTANCE, "outbox-tables", check(node, RelayHealth::ready, false));
        add(discovery, Readiness.Literal.INSTANCE, "outbox-channels", check(node, RelayHealth::channels, true));
    }

    private static Supplier<Verdict> check(
            Supplier<Optional<NodeStatus>> node, Function<NodeStatus, Verdict> rule, boolean upWhileStarting) {
        return () -> node.get().map(rule).orElse(Verdict.of(upWhileStarting, "relay", "starting"));
    }

    private static void add(AfterBeanDiscovery discovery, Annotation kind, String name, Supplier<Verdict> check) {
        discovery
                .<HealthCheck>addBean()
                // WARs of one EAR may share what has the same id.
                .id(name + "-" + UUID.randomUUID())
                .beanClass(HealthChecks.class)
                .types(HealthCheck.class, Object.class)
                .qualifiers(kind, Any.Literal.INSTANCE)
                .scope(ApplicationScoped.class)
                .produceWith(beans -> () -> response(name, check.get()));
    }

    private static HealthCheckResponse response(String name, Verdict verdict) {
        HealthCheckResponseBuilder response = HealthCheckResponse.named(name).status(verdict.up());
        verdict.data().forEach(response::withData);
        return response.build();
    }
}
