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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.consumer.ConsumerDiscovery;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerRoutes;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.delivery.StreamHolder;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.relay.messaging.MessagingDefaults;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.EventClasses;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.RelayMode;
import org.eeoutbox.spi.broker.BoundChannel;

/**
 * Finds the channels that the application's events leave through, checks them and the relay's own settings, and gives
 * each channel an emitter or a direct connection. What is wrong fails the deployment. A container service; not for use by applications.
 */
public class ChannelExtension implements Extension {

    private static final boolean MESSAGING_IS_THERE = messagingIsThere();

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
    private RelayMode mode = RelayMode.POLLING;
    private Config config;
    private ConsumerRoutes routes;
    private OutboxChannels channels;
    private ConsumerWiring wiring;
    private UnfedChannels unfed;

    /** For the container. */
    public ChannelExtension() {}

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
        } else if (MESSAGING_IS_THERE) {
            environment.add(type.getAnnotatedType());
            users.add(type.getAnnotatedType());
            consumers.type(type);
        }
    }

    private static boolean messagingIsThere() {
        try {
            Class.forName(
                    "org.eclipse.microprofile.reactive.messaging.Channel",
                    false,
                    ChannelExtension.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    void typesAreKnown(@Observes AfterTypeDiscovery discovery) {
        config = ConfigProvider.getConfig(ApplicationLoader.of(ChannelExtension.class));
        routes = new ConsumerRoutes(consumers, config, environment::isDirect);
        channels = new OutboxChannels(config);
        wiring = new ConsumerWiring(routes, config, direct);
        unfed = new UnfedChannels(environment, config);
        defaults.hide(environment.directConnectors());
        attempt(() -> {
            mode = RelayMode.of(config);
            routes.plan(names().stream()
                    .filter(name -> mode == RelayMode.POLLING || !users.uses(name))
                    .collect(Collectors.toSet()));
            routes.subscriptions().keySet().forEach(channel -> unfed.requireIncoming(routes.source(channel)));
            if (mode == RelayMode.POLLING) {
                read();
            } else {
                (mode == RelayMode.OFF ? RelayLog.OFF : RelayLog.EXTERNAL).log();
            }
        });
        if (problems.isEmpty()) {
            addHolders(discovery);
        }
    }

    private void addHolders(AfterTypeDiscovery discovery) {
        for (ChannelSettings channel : channels.ofBrokers()) {
            if (!environment.isDirect(channel.connector())) {
                Holders.addEmitter(discovery, channel.name());
            }
        }
        routes.subscriptions().forEach((channel, source) -> {
            ChannelProperties properties = routes.source(channel);
            if (properties.value("connector").filter(environment::isDirect).isEmpty()) {
                Holders.addStream(discovery, channel, source);
            }
        });
    }

    private void read() {
        Set<String> names = names();
        for (String channel : routes.onlyConsumed()) {
            if (names.remove(channel)) {
                ConsumerLog.ONLY_CONSUMED.log(null, channel);
            }
        }
        if (!MESSAGING_IS_THERE && !names.isEmpty()) {
            problems.add(new OutboxConfigurationException(
                    "Publishing needs Reactive Messaging, which is missing: on Payara add"
                            + " outbox-smallrye, on WildFly enable the subsystem, on Open Liberty enable the"
                            + " feature mpReactiveMessaging-3.0. Or use outbox-starter-local, which needs none of them."
                            + " If another server publishes, set '" + RelayMode.KEY + "' to 'off'."));
        } else {
            names.forEach(unfed::requireOutgoing);
        }
        channels.read(names, this::isLocal, users, problems::add);
    }

    private Set<String> names() {
        Set<String> names = new TreeSet<>(Channels.configured(config));
        events.forEach(event -> names.add(Channels.of(event, config)));
        eventsOfOtherWars.stream()
                .map(event -> Channels.of(event, config))
                .filter(routes::hasDestination)
                .forEach(names::add);
        return names;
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
        attempt(() -> consumers.bean(event));
        if (MESSAGING_IS_THERE && problems.isEmpty()) {
            attempt(() -> unfed.requireFed(event.getAnnotatedBeanClass()));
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
            attempt(consumers::requireBeans);
        }
        problems.forEach(discovery::addDefinitionError);
    }

    /** Again, now that configuration maps can be read. Throwing here keeps Reactive Messaging from starting. */
    void validate(
            @Observes @Priority(Interceptor.Priority.APPLICATION) AfterDeploymentValidation event, BeanManager beans) {
        routes.configure(defaults, name -> maps.find(name, beans), mode == RelayMode.POLLING);
        channels.complete(
                new ChannelReader(
                        config,
                        name -> maps.find(name, beans),
                        RelayLog.CHANNEL_SETTING::log,
                        connector -> defaults.isActive() || environment.isDirect(connector)),
                routes.parkedChannels());
        channels.ofBrokers().forEach(channel -> defaults.put(channel.properties(config)));
        direct.open(channels.ofBrokers(), routes, config, beans);
    }

    /** With the priority at which SmallRye's connectors close theirs, while Vert.x still runs. */
    void closeConnections(@Observes @Priority(50) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        senders.forEach(ChannelSender::close);
    }

    /**
     * The broker-specific side of a channel.
     *
     * @param channel one of {@link #channels()}
     * @return what its binding has returned
     */
    public BoundChannel bound(String channel) {
        return channels.bound(channel);
    }

    /**
     * Who publishes.
     *
     * @return as it is configured
     */
    public RelayMode mode() {
        return mode;
    }

    /**
     * The channels to serve.
     *
     * @return their names, sorted; empty if the relay is off
     */
    public Set<String> channels() {
        return channels.names();
    }

    /**
     * How to serve them.
     *
     * @return empty if the relay is off
     */
    public Optional<RelaySettings> settings() {
        return channels.settings();
    }

    /**
     * The way out.
     *
     * @param beans where to find the emitters
     * @return a new publisher for the channels that have a connector
     */
    public Publisher publisher(Instance<Object> beans) {
        ChannelPublisher publisher = channels.settings()
                .map(settings -> ChannelPublisher.of(channels.ofBrokers(), settings, beans, direct))
                .orElse(new ChannelPublisher(Map.of()));
        senders.addAll(publisher.senders().values());
        return publisher;
    }

    /** Connects the application's typed consumers. */
    public ConsumerWiring consumers() {
        return wiring;
    }

    /** Whether a channel is delivered in process. */
    public boolean isLocal(String channel) {
        return routes.isLocal(channel);
    }

    /** The dispatcher for all typed and local consumers. */
    public Dispatcher dispatcher(Instance<Object> beans) {
        return wiring.dispatcher(beans);
    }

    /**
     * Whose fault a failed send is.
     *
     * @param beans where to find the application's own rules
     * @return those, and then what is known of brokers
     */
    public FailureClassifier classifier(Instance<Object> beans) {
        Instance<FailureClassifier> own = beans.select(FailureClassifier.class);
        return (event, cause) -> new BrokerFailures(bound(event.channel())).classify(own, event, cause);
    }
}
