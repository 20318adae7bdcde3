package org.eeoutbox.relay.health;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessProducer;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.HealthCheck;

/**
 * Adds the checks where MicroProfile Health is there. Beans that the container finds by itself would be classes that it
 * cannot load elsewhere; and not every server lets a bean that an extension adds look up others. A container service; not for use by applications.
 */
public class HealthExtension implements Extension {

    private volatile Optional<Supplier<NodeStatus>> node = Optional.empty();

    /** For the container. */
    public HealthExtension() {}

    /** Connects the checks to a node's status. Until then they report that it is starting. */
    public void report(Supplier<NodeStatus> status) {
        node = Optional.of(status);
    }

    void declare(@Observes BeforeBeanDiscovery discovery) {
        try {
            var _ = HealthCheck.class.getName();
        } catch (LinkageError absent) {
            return; // There is no MicroProfile Health, and so nobody who asks.
        }
        // WARs of one EAR may share what has the same id.
        discovery
                .addAnnotatedType(HealthBeans.class, "outbox-health-" + UUID.randomUUID())
                .add(Dependent.Literal.INSTANCE);
    }

    <T> void supply(@Observes ProcessProducer<HealthBeans, T> producer) {
        @SuppressWarnings("unchecked") // Naming HealthCheck in the signature would fail where it is absent.
        T check = (T) HealthBeans.check(
                producer.getAnnotatedMember().getJavaMember().getName(), () -> node.map(Supplier::get));
        producer.configureProducer().produceWith(_ -> check);
    }
}
