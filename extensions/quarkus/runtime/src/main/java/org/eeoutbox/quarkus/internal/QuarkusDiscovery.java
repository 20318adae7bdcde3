package org.eeoutbox.quarkus.internal;

import static java.util.Objects.requireNonNull;

import io.quarkus.arc.InjectableBean;
import io.quarkus.hibernate.orm.runtime.PersistenceUnitUtil;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.host.DeploymentReport;
import org.eeoutbox.internal.persistence.GenerationSettings;
import org.eeoutbox.jpa.capture.CaptureDeployment;
import org.eeoutbox.jpa.capture.PersistenceUnit;
import org.eeoutbox.jpa.inbox.InboxDeployment;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.consumer.ConsumerMethod;

/** Feeds the outbox's discovery with the application's classes and beans, once the configuration of the run exists. */
@Singleton
public class QuarkusDiscovery {

    @Produces
    @Singleton
    final CaptureDeployment capture = new CaptureDeployment();

    @Produces
    @Singleton
    final InboxDeployment inbox = new InboxDeployment();

    @Produces
    @Singleton
    final ChannelDeployment channels = new ChannelDeployment();

    private final BuildFacts built;
    private final BeanManager beans;

    QuarkusDiscovery(BuildFacts built, BeanManager beans) {
        this.built = built;
        this.beans = beans;
    }

    /**
     * Plans, and opens the connectors.
     *
     * @throws OutboxConfigurationException with all that is wrong
     */
    void deploy(EntityManagerFactory unit) {
        Map<Class<?>, Bean<?>> managed = addBeans();
        // A class that is no bean in this build, as with @IfBuildProfile, has no consumers.
        List<Class<?>> classes = built.classes().stream()
                .<Class<?>>map(BuildFacts::load)
                .filter(type -> managed.containsKey(type) || type.isAnnotationPresent(Outboxed.class))
                .toList();
        for (Class<?> each : classes) {
            ReflectedType<?> type = new ReflectedType<>(each, Set.of());
            capture.addType(type);
            inbox.addType(type);
            channels.addEvents(type);
            channels.addType(type);
        }
        channels.planWithOwnConnectors(built.takenOver().isPresent());

        Set<ConsumerMethod> takenOver = channels.takenOver();
        Set<Method> dispatched = takenOver.stream().map(ConsumerMethod::method).collect(Collectors.toSet());
        classes.stream()
                .filter(managed::containsKey)
                .forEach(type -> channels.addManagedBean(
                        requireNonNull(managed.get(type)), new ReflectedType<>(type, dispatched), false));

        DeploymentReport report = new DeploymentReport(QuarkusDiscovery.class);
        channels.check(report);
        capture.check(() -> describe(unit), report);
        inbox.check(
                signature ->
                        takenOver.stream().anyMatch(each -> each.signature().equals(signature)),
                report.problems());
        report.throwIfAny();
        built.takenOver().ifPresent(hidden -> requireAsBuilt(hidden, takenOver, classes));
        Unsupported.refuse(channels, beans);
        channels.open(beans);
    }

    /** Returns the managed ones by their class. */
    private Map<Class<?>, Bean<?>> addBeans() {
        Map<Class<?>, Bean<?>> managed = new HashMap<>();
        for (Bean<?> bean : beans.getBeans(Object.class, Any.Literal.INSTANCE)) {
            channels.addBean(bean);
            capture.addBean(bean);
            inbox.addBean(bean);
            if (bean instanceof InjectableBean<?> own && own.getKind() == InjectableBean.Kind.CLASS) {
                managed.put(bean.getBeanClass(), bean);
            }
        }
        return managed;
    }

    private PersistenceUnit describe(EntityManagerFactory unit) {
        boolean generates = new GenerationSettings(unit.getProperties()).generatesTables();
        return new PersistenceUnit(
                PersistenceUnitUtil.DEFAULT_PERSISTENCE_UNIT_NAME,
                built.dataSource(),
                generates,
                /* namesTenantResolver= */ false,
                /* mapsEntity= */ true);
    }

    /** A method that has changed hands since the build would be called by both, or by neither. */
    private static void requireAsBuilt(Set<String> hidden, Set<ConsumerMethod> takenOver, List<Class<?>> classes) {
        Set<String> planned = takenOver.stream().map(BuildFacts::nameOf).collect(Collectors.toSet());
        Set<String> changed = new TreeSet<>(planned);
        changed.removeAll(hidden);
        hidden.stream()
                .filter(name -> !planned.contains(name)
                        && classes.stream().anyMatch(type -> name.startsWith(type.getName() + ".")))
                .forEach(changed::add);
        if (!changed.isEmpty()) {
            throw new OutboxConfigurationException(
                    "The build decides whether the outbox or Quarkus calls a consumer, and the configuration of this"
                            + " run decides otherwise for " + changed + ". Set the 'connector' of those channels in"
                            + " application.properties, and build again.");
        }
    }
}
