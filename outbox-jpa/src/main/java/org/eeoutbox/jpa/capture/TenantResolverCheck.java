package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.internal.host.ModuleStart;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.provider.JpaProvider;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;

/**
 * Fails the deployment if consumers cannot choose Hibernate's tenant. Hibernate asks its resolver once, when the persistence
 * context is opened, and the inbox opens it before the consumer's first line.
 */
@NullMarked
@ApplicationScoped
public class TenantResolverCheck {

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    void startInWar(@Observes Startup startup, CaptureDeployment deployment, HostModule host) {
        if (HostLoaders.of(TenantResolverCheck.class).isEmpty()) {
            check(deployment.persistenceUnit(), host);
        }
    }

    /** An EAR's startup observers run outside its modules, where the EntityManager must not be used. */
    @Produces
    static ModuleStart startInEjbJar(CaptureDeployment deployment, HostModule host) {
        return () -> HostLoaders.of(TenantResolverCheck.class)
                .ifPresent(loader -> check(deployment.persistenceUnit(), host));
    }

    private static void check(PersistenceUnit unit, HostModule host) {
        if (!host.beans().select(Tenants.class).isUnsatisfied()) {
            return;
        }
        List<String> consumers = host.beans().select(InboxCounts.class).stream()
                .flatMap(inbox -> inbox.consumers().stream())
                .sorted()
                .toList();
        if (!consumers.isEmpty() && hasResolver(unit, host)) {
            throw new OutboxConfigurationException(
                    "The persistence unit '" + unit.name() + "' has a tenant resolver, but the application"
                            + " has no bean of type " + Tenants.class.getName() + ". The inbox opens the persistence"
                            + " context before the @Idempotent consumers " + consumers + " are called, so a tenant that"
                            + " they set would come too late: they would write to the resolver's default tenant, or fail if it has"
                            + " none. Add that bean; see docs/topics/tenants.md.");
        }
    }

    /** The running unit also knows a resolver from elsewhere than persistence.xml, but one without a default opens no session. */
    private static boolean hasResolver(PersistenceUnit unit, HostModule host) {
        try {
            return JpaProvider.of(host.entityManager()).hasTenantResolver();
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot ask the persistence unit for its tenant resolver.", e);
            return unit.namesTenantResolver();
        }
    }
}
