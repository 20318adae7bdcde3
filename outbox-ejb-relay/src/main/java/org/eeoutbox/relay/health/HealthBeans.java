package org.eeoutbox.relay.health;

import jakarta.enterprise.inject.Produces;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Declares the checks as beans. GlassFish looks for the annotations on a bean's declaration, which a synthetic bean lacks. The
 * fields stay empty, since {@link HealthExtension} supplies the instances. Has no scope, so that no container discovers it.
 */
@NullMarked
class HealthBeans {

    @Produces
    @Liveness
    static @Nullable HealthCheck relay;

    @Produces
    @Readiness
    static @Nullable HealthCheck tables;

    @Produces
    @Readiness
    static @Nullable HealthCheck channels;

    static Object check(String field, Supplier<Optional<NodeStatus>> node) {
        return switch (field) {
            case "relay" -> HealthChecks.relay(node);
            case "tables" -> HealthChecks.tables(node);
            case "channels" -> HealthChecks.channels(node);
            default -> throw new IllegalArgumentException(field);
        };
    }
}
