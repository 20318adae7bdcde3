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
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigApi;
import org.eeoutbox.relay.Notice;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.consumer.ConsumerBeans;
import org.eeoutbox.relay.consumer.ConsumerDiscovery;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.StreamHolder;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.eeoutbox.relay.messaging.MessagingDefaults;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.EventClasses;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.RelayMode;
import org.eeoutbox.spi.broker.BoundChannel;

/**
 * Collects the facts about an application's channels, has them {@linkplain ChannelPlanner planned}, and wires the plan.
 * What is wrong fails the deployment. A container service; not for use by applications.
 */
public class ChannelExtension implements Extension {

    // Before the fields, some of which need that API.
    {
        ConfigApi.require();
    }

    private final Set<Outboxed> events = new HashSet<>();
    private final Set<Outboxed> eventsOfOtherWars = new HashSet<>();
    private final List<OutboxConfigurationException> problems = new CopyOnWriteArrayList<>();
    private final ConsumerDiscovery consumers = new ConsumerDiscovery();
    private final ChannelUsers users = new ChannelUsers();
    private final ConfigurationMaps maps = new ConfigurationMaps();
    private final MessagingDefaults defaults = new MessagingDefaults();
    private final MessagingEnvironment environment = new MessagingEnvironment();
    private final DirectChannels direct = new DirectChannels(environment);

    private final List<ChannelSender> senders = new CopyOnWriteArrayList<>();
    private boolean connects = true;
    private DeploymentFacts facts;
    private DeploymentPlan plan;
    private ConsumerBeans consumerBeans;
    private ConsumerWiring wiring;
    private List<IgnoredKey> ignoredKeys = List.of();

    /** For the container. */
    public ChannelExtension() {}

    /** For the test kit, which opens no connector and delivers the events itself. */
    public static ChannelExtension withoutConnectors() {
        ChannelExtension extension = new ChannelExtension();
        extension.connects = false;
        return extension;
    }

    void event(@Observes @WithAnnotations({Outboxed.class, Inject.class}) ProcessAnnotatedType<?> type) {
        for (Class<?> eventClass : EventClasses.shownBy(type.getAnnotatedType())) {
            boolean foreign = ApplicationLoader.isOfAnother(ChannelExtension.class, eventClass.getClassLoader());
            (foreign ? eventsOfOtherWars : events).add(eventClass.getAnnotation(Outboxed.class));
        }
    }

    /** Without naming messaging's annotations, which a server that only stores events may lack. */
    void user(@Observes ProcessAnnotatedType<?> type) {
        Class<?> javaClass = type.getAnnotatedType().getJavaClass();
        // By name, since another WAR of the same EAR may have its own.
        if (Set.of(EmitterHolder.class.getName(), StreamHolder.class.getName()).contains(javaClass.getName())) {
            if ((javaClass == EmitterHolder.class || javaClass == StreamHolder.class)
                    && !type.getAnnotatedType().isAnnotationPresent(OutboxChannel.class)) {
                type.veto();
            }
        } else if (MessagingEnvironment.HAS_API) {
            environment.add(type.getAnnotatedType());
            users.add(type.getAnnotatedType());
            consumers.type(type);
        }
    }

    void typesAreKnown(@Observes AfterTypeDiscovery discovery) {
        plan(connects ? environment.support() : MessagingSupport.KIT);
        if (!connects && !plan.problems().isEmpty()) {
            // The kit cannot know whether the server has Reactive Messaging, so either plan will do.
            plan(MessagingSupport.KIT_WITH_MESSAGING);
        }
        problems.addAll(plan.problems());
        consumerBeans = new ConsumerBeans(plan.consumers());
        defaults.hide(facts.messaging().directConnectors());
        if (problems.isEmpty()) {
            plan.consumers().forEach(each -> consumers.takeOver(each.methods().keySet()));
            Holders.add(plan, discovery);
        } else {
            // Otherwise the inbox would add errors for consumers that seem to be a connector's.
            consumers.takeOver(facts.consumers().methods());
        }
    }

    private void plan(MessagingSupport messaging) {
        facts = new DeploymentFacts(
                ConfigProvider.getConfig(ApplicationLoader.of(ChannelExtension.class)),
                Set.copyOf(events),
                Set.copyOf(eventsOfOtherWars),
                consumers.facts(),
                users.byChannel(),
                messaging);
        plan = new ChannelPlanner(facts).plan();
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (OutboxConfigurationException e) {
            problems.add(e);
        }
    }

    void consumer(@Observes ProcessManagedBean<?> event) {
        environment.add(event);
        attempt(() -> consumerBeans.add(event));
        if (MessagingEnvironment.HAS_API && problems.isEmpty()) {
            attempt(() ->
                    new UnfedChannels(facts.messaging(), facts.config()).requireFed(event.getAnnotatedBeanClass()));
        }
    }

    void connector(@Observes ProcessBeanAttributes<?> event) {
        environment.detach(event);
    }

    void messagingConfig(@Observes ProcessInjectionPoint<?, Instance<Config>> point) {
        defaults.redirect(point);
    }

    void bean(@Observes ProcessBean<?> event) {
        maps.add(event.getBean());
    }

    /** Not later: Reactive Messaging starts the channels after the validation, and what it throws would hide ours. */
    void report(@Observes AfterBeanDiscovery discovery) {
        defaults.addBeans(discovery);
        if (problems.isEmpty()) {
            attempt(consumerBeans::requireOnePerChannel);
        }
        problems.forEach(discovery::addDefinitionError);
    }

    /** Refines the plan, now that configuration maps can be read. Throwing here keeps Reactive Messaging from starting. */
    void validate(
            @Observes @Priority(Interceptor.Priority.APPLICATION) AfterDeploymentValidation event, BeanManager beans) {
        var late = new DeploymentFacts.Late(
                name -> maps.find(name, beans),
                defaults.isActive(),
                consumerBeans::names,
                RelayLog.CHANNEL_SETTING::log);
        plan = new ChannelPlanner(facts).refine(plan, late);
        // The kit cannot know which connector the server will use.
        plan.notices().stream()
                .filter(notice -> connects || notice.message() != ConsumerLog.CONNECTOR_WARNING)
                .forEach(Notice::log);
        ignoredKeys = new KeyChecks(facts).report(plan, connects);
        plan.channels().values().forEach(each -> each.attributes(facts.config()).forEach(defaults::put));
        if (connects) {
            direct.open(plan, facts.config(), beans);
        }
        wiring = new ConsumerWiring(plan, facts, consumerBeans, direct);
    }

    /** With the priority at which SmallRye's connectors close theirs, while Vert.x still runs. */
    void closeConnections(@Observes @Priority(50) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        senders.forEach(ChannelSender::close);
    }

    /**
     * The broker-specific side of a channel.
     *
     * @param channel one of {@link #channels()}, or a consumer's own
     * @return what its binding has returned; empty for a local channel
     */
    public Optional<BoundChannel> bound(String channel) {
        return plan.channel(channel).broker().map(ChannelSettings::bound);
    }

    /**
     * Who publishes.
     *
     * @return as it is configured
     */
    public RelayMode mode() {
        return plan.mode();
    }

    /**
     * The channels to serve.
     *
     * @return their names, sorted; empty if the relay is off
     */
    public Set<String> channels() {
        return plan.relayed();
    }

    /**
     * How to serve them.
     *
     * @return empty if the relay is off
     */
    public Optional<RelaySettings> settings() {
        return plan.relay();
    }

    /**
     * The way out.
     *
     * @param beans where to find the emitters
     * @return new destinations for the channels that have a connector
     */
    public Destinations destinations(Instance<Object> beans) {
        Map<String, ChannelSender> opened = new HashMap<>();
        for (ChannelSettings channel : plan.brokers()) {
            RelaySettings settings = plan.relay().orElseThrow();
            ChannelConnector connector = new ChannelConnector(
                    channel, beans, direct.sink(channel.name()).orElse(null));
            ConnectorBuffer buffer = new ConnectorBuffer(settings.relay().sendTimeout(), System::nanoTime);
            opened.put(channel.name(), new ChannelSender(channel, settings.source(), connector, buffer));
        }
        senders.addAll(opened.values());
        return Destinations.of(opened);
    }

    /** Connects the application's typed consumers. */
    public ConsumerWiring consumers() {
        return wiring;
    }

    /** The keys under {@code mp.messaging} that have no effect. */
    public List<IgnoredKey> ignoredKeys() {
        return ignoredKeys;
    }

    /** Whether a channel is delivered in process. */
    public boolean isLocal(String channel) {
        return plan.channel(channel).isLocal();
    }

    /** All typed and local consumers. */
    public ConsumerRegistry registry(Instance<Object> beans) {
        return wiring.registry(beans);
    }

    /**
     * Whose fault a failed send is.
     *
     * @param beans where to find the application's own rules
     * @return those, and then what is known of brokers
     */
    public FailureClassifier classifier(Instance<Object> beans) {
        Instance<FailureClassifier> own = beans.select(FailureClassifier.class);
        return (event, cause) -> bound(event.channel())
                .map(broker -> new BrokerFailures(broker).classify(own, event, cause))
                .orElseGet(() -> BrokerFailures.byApplication(own, event, cause));
    }
}
