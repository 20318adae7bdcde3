package org.eeoutbox.relay.channel;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.host.DeploymentReport;
import org.eeoutbox.relay.consumer.IncomingSwitches;
import org.eeoutbox.relay.delivery.StreamHolder;

/**
 * Feeds a {@link ChannelDeployment} from CDI's events, and changes the beans as its plan requires. What is wrong fails the
 * deployment. A container service; not for use by applications.
 */
public class ChannelExtension extends ChannelDeployment implements Extension {

    private final IncomingSwitches switches = new IncomingSwitches();

    /** For the container. */
    public ChannelExtension() {}

    /** For the test kit, which opens no connector and delivers the events itself. */
    public static ChannelExtension withoutConnectors() {
        ChannelExtension extension = new ChannelExtension();
        extension.connects = false;
        return extension;
    }

    void event(@Observes @WithAnnotations({Outboxed.class, Inject.class}) ProcessAnnotatedType<?> type) {
        addEvents(type.getAnnotatedType());
    }

    /**
     * Sees every type: a message converter needs no annotation, and a server that only stores events may lack messaging's.
     * The bound {@code T} excludes no type, and keeps Weld from logging WELD-000411.
     */
    <T> void user(@Observes ProcessAnnotatedType<? extends T> type) {
        Class<?> javaClass = type.getAnnotatedType().getJavaClass();
        // By name, since another WAR of the same EAR may have its own.
        if (Set.of(EmitterHolder.class.getName(), StreamHolder.class.getName()).contains(javaClass.getName())) {
            if ((javaClass == EmitterHolder.class || javaClass == StreamHolder.class)
                    && !type.getAnnotatedType().isAnnotationPresent(OutboxChannel.class)) {
                type.veto();
            }
        } else if (MessagingEnvironment.HAS_API) {
            addType(type.getAnnotatedType()).forEach(method -> switches.add(method, type.configureAnnotatedType()));
        }
    }

    void typesAreKnown(@Observes AfterTypeDiscovery discovery) {
        DeploymentPlan plan = planFor(connects ? environment.support() : MessagingSupport.KIT);
        if (!connects && !plan.problems().isEmpty()) {
            // The kit cannot know whether the server has Reactive Messaging, so either plan will do.
            plan = planFor(MessagingSupport.KIT_WITH_MESSAGING);
        }
        accept(plan);
        if (plan.problems().isEmpty()) {
            plan.consumers().forEach(each -> switches.takeOver(each.methods().keySet()));
            Holders.add(plan, discovery);
        } else {
            // Otherwise the inbox would add errors for consumers that seem to be a connector's.
            switches.takeOver(consumers.facts().methods());
        }
    }

    void consumer(@Observes ProcessManagedBean<?> event) {
        addManagedBean(event.getBean(), event.getAnnotatedBeanClass(), event instanceof ProcessSessionBean);
    }

    void connector(@Observes ProcessBeanAttributes<?> event) {
        environment.detach(event);
    }

    void messagingConfig(@Observes ProcessInjectionPoint<?, Instance<Config>> point) {
        defaults.redirect(point);
    }

    void bean(@Observes ProcessBean<?> event) {
        addBean(event.getBean());
    }

    void beansAreKnown(@Observes AfterBeanDiscovery discovery) {
        defaults.addBeans(discovery);
        check(DeploymentReport.of(discovery, ChannelExtension.class));
    }

    void fail(@Observes @Priority(DeploymentReport.AFTER_THE_CHECKS) AfterBeanDiscovery discovery, BeanManager beans) {
        DeploymentReport.failDiscovery(discovery, beans);
    }

    /** Throwing here keeps Reactive Messaging from starting. */
    void validate(
            @Observes @Priority(Interceptor.Priority.APPLICATION) AfterDeploymentValidation event, BeanManager beans) {
        open(beans);
    }

    /** With the priority at which SmallRye's connectors close theirs, while Vert.x still runs. */
    void closeConnections(@Observes @Priority(50) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        closeChannels();
    }
}
