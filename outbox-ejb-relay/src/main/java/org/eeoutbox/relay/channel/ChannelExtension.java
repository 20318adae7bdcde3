package org.eeoutbox.relay.channel;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.InjectLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.MessagingDefaults;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.EventClasses;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.KnownKeys;
import org.eeoutbox.spi.RelayMode;
import org.eeoutbox.spi.broker.BoundChannel;

/**
 * Finds the channels that the application's events leave through, checks them and the relay's own settings, and gives
 * each channel an emitter. What is wrong fails the deployment. A container service; not for use by applications.
 */
public class ChannelExtension implements Extension {

    private static final boolean MESSAGING_IS_THERE = messagingIsThere();

    private final Set<Outboxed> events = new HashSet<>();
    private final List<OutboxConfigurationException> problems = new ArrayList<>();
    private final ChannelUsers users = new ChannelUsers();
    private final ConfigurationMaps maps = new ConfigurationMaps();
    private final MessagingDefaults defaults = new MessagingDefaults();
    private final TreeMap<String, ChannelSettings> channels = new TreeMap<>();
    private final List<ChannelSender> senders = new CopyOnWriteArrayList<>();
    private RelayMode mode = RelayMode.POLLING;
    private Config config;
    private RelaySettings settings;

    /** For the container. */
    public ChannelExtension() {}

    void event(@Observes @WithAnnotations({Outboxed.class, Inject.class}) ProcessAnnotatedType<?> type) {
        for (Class<?> eventClass : EventClasses.shownBy(type.getAnnotatedType())) {
            events.add(eventClass.getAnnotation(Outboxed.class));
        }
    }

    /** Without naming messaging's annotations, which a server that only stores events may lack. */
    void user(@Observes ProcessAnnotatedType<?> type) {
        // By name, since another WAR of the same EAR may have its own.
        if (MESSAGING_IS_THERE
                && !type.getAnnotatedType().getJavaClass().getName().equals(EmitterHolder.class.getName())) {
            users.add(type.getAnnotatedType());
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

    void holder(@Observes ProcessAnnotatedType<EmitterHolder> type) {
        if (!type.getAnnotatedType().isAnnotationPresent(OutboxChannel.class)) {
            type.veto();
        }
    }

    void typesAreKnown(@Observes AfterTypeDiscovery discovery) {
        config = ConfigProvider.getConfig(ApplicationLoader.of(ChannelExtension.class));
        try {
            mode = RelayMode.of(config);
        } catch (OutboxConfigurationException e) {
            problems.add(e);
            return;
        }
        if (mode != RelayMode.POLLING) {
            (mode == RelayMode.OFF ? RelayLog.OFF : RelayLog.EXTERNAL).log();
            return;
        }
        try {
            read();
        } catch (OutboxConfigurationException e) {
            problems.add(e);
        }
        if (problems.isEmpty()) {
            channels.keySet().forEach(channel -> addHolder(discovery, channel));
        }
    }

    private void read() {
        ChannelReader reader = new ChannelReader(config, identifier -> Map.of(), warning -> {});
        Set<String> names = names();
        if (!MESSAGING_IS_THERE && !names.isEmpty()) {
            problems.add(new OutboxConfigurationException("Events leave through Reactive Messaging, and the application"
                    + " has none: on Payara add outbox-smallrye to it, on WildFly switch its subsystem on, on Open"
                    + " Liberty the feature mpReactiveMessaging-3.0. If another server publishes, set '"
                    + RelayMode.KEY + "' to 'off'."));
        }
        for (String channel : names) {
            try {
                users.refuseFor(channel);
                channels.put(channel, reader.read(channel));
            } catch (OutboxConfigurationException e) {
                problems.add(e);
            }
        }
        for (String key : config.getPropertyNames()) {
            if (KnownKeys.channelOf(key).filter(name -> !names.contains(name)).isPresent()
                    && !KnownKeys.isGuessed(config, key)) {
                RelayLog.CHANNEL_SETTING.log("The key '" + key
                        + "' names no channel of the relay and has no effect; there are " + names + ".");
            }
        }
        readSettings();
    }

    private void readSettings() {
        Duration longestDelivery = channels.values().stream()
                .map(ChannelSettings::deliveryTimeout)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        settings = RelaySettings.read(config, channels.keySet(), longestDelivery);
    }

    private Set<String> names() {
        Set<String> names = new TreeSet<>(Channels.configured(config));
        events.forEach(event -> names.add(Channels.of(event, config)));
        return names;
    }

    private static void addHolder(AfterTypeDiscovery discovery, String channel) {
        AnnotatedTypeConfigurator<EmitterHolder> holder =
                discovery.addAnnotatedType(EmitterHolder.class, "outbox-emitter-" + channel);
        holder.removeAll().add(ApplicationScoped.Literal.INSTANCE).add(new OutboxChannel.Literal(channel));
        holder.filterFields(field -> field.getJavaMember().getName().equals(EmitterHolder.FIELD))
                .forEach(field -> field.removeAll()
                        .add(InjectLiteral.INSTANCE)
                        .add(new ChannelLiteral(channel))
                        .add(new UnboundedLiteral()));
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
        problems.forEach(discovery::addDefinitionError);
    }

    /** Again, now that configuration maps can be read. Throwing here keeps Reactive Messaging from starting. */
    void validate(
            @Observes @Priority(Interceptor.Priority.APPLICATION) AfterDeploymentValidation event, BeanManager beans) {
        if (settings != null) {
            ChannelReader reader = new ChannelReader(
                    config, name -> maps.find(name, beans), RelayLog.CHANNEL_SETTING::log, defaults.isActive());
            channels.replaceAll((name, early) -> reader.read(name));
            channels.values().forEach(channel -> defaults.put(channel.properties(config)));
            readSettings();
        }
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
        return channels.get(channel).bound();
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
        return Set.copyOf(channels.keySet());
    }

    /**
     * How to serve them.
     *
     * @return empty if the relay is off
     */
    public Optional<RelaySettings> settings() {
        return Optional.ofNullable(settings);
    }

    /**
     * The way out.
     *
     * @param beans where to find the emitters
     * @return a new publisher for all channels
     */
    public Publisher publisher(Instance<Object> beans) {
        Map<String, ChannelSender> byName = new HashMap<>();
        channels.forEach((name, channel) -> {
            ConnectorBuffer buffer = new ConnectorBuffer(settings.relay().sendTimeout(), System::nanoTime);
            byName.put(name, new ChannelSender(channel, settings.source(), beans, buffer));
        });
        senders.addAll(byName.values());
        return new ChannelPublisher(byName);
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

    private static final class ChannelLiteral extends AnnotationLiteral<Channel> implements Channel {
        private static final long serialVersionUID = 1L;

        private final String value;

        ChannelLiteral(String value) {
            this.value = value;
        }

        @Override
        public String value() {
            return value;
        }
    }

    /** The relay bounds what is in flight by itself; a connector's buffer that overflows would only fail its sends. */
    private static final class UnboundedLiteral extends AnnotationLiteral<OnOverflow> implements OnOverflow {
        private static final long serialVersionUID = 1L;

        @Override
        public Strategy value() {
            return Strategy.UNBOUNDED_BUFFER;
        }

        @Override
        public long bufferSize() {
            return 0;
        }
    }
}
