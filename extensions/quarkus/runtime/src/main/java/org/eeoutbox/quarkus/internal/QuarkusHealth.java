package org.eeoutbox.quarkus.internal;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eeoutbox.relay.ejb.RunningNode;
import org.eeoutbox.relay.health.HealthChecks;

/** A bean only in an application that has quarkus-smallrye-health. */
@Singleton
public class QuarkusHealth {

    QuarkusHealth() {}

    @Produces
    @Singleton
    @Liveness
    static HealthCheck relay(RunningNode node) {
        return HealthChecks.relay(node::status);
    }

    @Produces
    @Singleton
    @Readiness
    static HealthCheck tables(RunningNode node) {
        return HealthChecks.tables(node::status);
    }

    @Produces
    @Singleton
    @Readiness
    static HealthCheck channels(RunningNode node) {
        return HealthChecks.channels(node::status);
    }
}
