package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigApi;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.consumer.ReadChecks;
import org.eeoutbox.internal.consumer.SpecializedBeans;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.ApplicationServer;
import org.eeoutbox.internal.host.DeploymentReport;
import org.eeoutbox.internal.host.FiredClasses;
import org.eeoutbox.internal.host.PayloadBeans;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.relay.UnpublishedChannels;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.consumer.ConsumerBeans;
import org.eeoutbox.relay.consumer.ConsumerDiscovery;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerMethod;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.eeoutbox.relay.messaging.MessagingDefaults;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.broker.BoundChannel;
import org.jspecify.annotations.NullMarked;

/**
 * Collects the facts about an application's channels, has them {@linkplain ChannelPlanner planned}, and wires the plan. A host adds
 * the types, plans, adds the beans, {@linkplain #check checks} and {@linkplain #open opens}, in that order. On a server the host is
 * {@link ChannelExtension}. Not for use by applications.
 */
@NullMarked
@SuppressWarnings("NullAway.Init") // Each step sets what the later ones read.
public class ChannelDeployment implements UnpublishedChannels {

    private record ManagedBean(Bean<?> bean, AnnotatedType<?> type, boolean ejb) {}

    // Before the fields, some of which need that API.
    {
        ConfigApi.require();
    }

    final ConsumerDiscovery consumers = new ConsumerDiscovery();
    final MessagingDefaults defaults = new MessagingDefaults();
    final MessagingEnvironment environment = new MessagingEnvironment();

    private final Set<Class<?>> eventClasses = ConcurrentHashMap.newKeySet();
    private final Queue<ManagedBean> managedBeans = new ConcurrentLinkedQueue<>();
    private final SpecializedBeans specialized = new SpecializedBeans();
    private final FiredClasses fired = new FiredClasses();
    private final Set<Outboxed> eventsOfOtherWars = new HashSet<>();
    private final Problems problems = new Problems();
    private final PayloadBeans payloadBeans = new PayloadBeans(ChannelDeployment.class);
    private final ChannelUsers users = new ChannelUsers();
    private final ConfigurationMaps maps = new ConfigurationMaps();
    private final DirectChannels direct = new DirectChannels(environment);
    private final List<ChannelSender> senders = new CopyOnWriteArrayList<>();

    /** False in the test kit. */
    boolean connects = true;

    private DeploymentReport report;
    private boolean refined;
    private DeploymentFacts facts;
    private DeploymentPlan plan;
    private ConsumerBeans consumerBeans;
    private ConsumerWiring wiring;
    private List<IgnoredKey> ignoredKeys = List.of();

    /** Creates one without facts. */
    public ChannelDeployment() {}

    /** Notes the event classes that a type is or fires. */
    public void addEvents(AnnotatedType<?> type) {
        for (Class<?> eventClass : EventClasses.shownBy(type)) {
            if (isOfAnotherWar(eventClass.getClassLoader())) {
                eventsOfOtherWars.add(eventClass.getAnnotation(Outboxed.class));
            } else {
                eventClasses.add(eventClass);
            }
        }
        if (!isOfAnotherWar(type.getJavaClass().getClassLoader())) {
            fired.add(type);
        }
    }

    private static boolean isOfAnotherWar(ClassLoader loader) {
        return ApplicationLoader.isOfAnother(ChannelDeployment.class, loader);
    }

    /** Notes how a type uses channels, and returns its methods that the outbox could call. Needs the API of Reactive Messaging. */
    public List<ConsumerMethod> addType(AnnotatedType<?> type) {
        environment.add(type);
        users.add(type);
        return consumers.add(type);
    }

    /**
     * Plans for a host that gives the outbox neither emitters nor streams, so that it uses only its own connectors.
     *
     * @param besideMessaging whether the host has Reactive Messaging for other channels, and deserializes their payloads itself
     */
    public void planWithOwnConnectors(boolean besideMessaging) {
        if (besideMessaging) {
            consumers.notePayloadConversion();
        }
        accept(planFor(environment.ownConnectorsOnly(besideMessaging)));
    }

    DeploymentPlan planFor(MessagingSupport messaging) {
        Config config = ConfigProvider.getConfig(ApplicationLoader.of(ChannelDeployment.class));
        Set<Outboxed> events = new HashSet<>();
        Set<Outboxed> eventsOfOthers = new HashSet<>(eventsOfOtherWars);
        for (Class<?> eventClass : eventClasses) {
            (fired.contains(eventClass, config) ? events : eventsOfOthers)
                    .add(eventClass.getAnnotation(Outboxed.class));
        }
        facts = new DeploymentFacts(
                config,
                Set.copyOf(events),
                Set.copyOf(eventsOfOthers),
                consumers.facts(),
                users.byChannel(),
                messaging);
        return new ChannelPlanner(facts).plan();
    }

    void accept(DeploymentPlan chosen) {
        plan = chosen;
        plan.problems().forEach(problems::add);
        consumerBeans = new ConsumerBeans(plan.consumers(), facts.config());
        defaults.hide(facts.messaging().directConnectors());
    }

    /** The plans of the channels whose consumers the outbox calls. */
    public List<ConsumerPlan> consumerPlans() {
        return plan.consumers();
    }

    /** The methods that Reactive Messaging must not serve. That includes a faulty channel's, which the outbox reports. */
    public Set<ConsumerMethod> takenOver() {
        return facts.consumers().methods().stream()
                .filter(method -> method.channels().stream()
                        .map(plan::channel)
                        .anyMatch(each ->
                                each.consumers().isPresent() || each.problem().isPresent()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Notes an enabled bean of any kind. */
    public void addBean(Bean<?> bean) {
        maps.add(bean);
        payloadBeans.add(bean);
    }

    /** Notes an enabled managed bean. In its type, the methods that are taken over have {@code Dispatched} for {@code Incoming}. */
    public void addManagedBean(Bean<?> bean, AnnotatedType<?> type, boolean ejb) {
        environment.add(bean);
        specialized.add(type.getJavaClass());
        managedBeans.add(new ManagedBean(bean, type, ejb));
    }

    private void addConsumers(ManagedBean managed) {
        boolean added = problems.attempt(() -> consumerBeans.add(managed.bean(), managed.type(), managed.ejb()));
        if (added && MessagingEnvironment.HAS_API && plan.problems().isEmpty()) {
            problems.attempt(() -> new UnfedChannels(facts.messaging(), facts.config()).requireFed(managed.type()));
        }
    }

    /** Adds what is wrong to the report. */
    public void check(DeploymentReport report) {
        this.report = report;
        managedBeans.stream()
                .filter(each -> !specialized.contains(each.type().getJavaClass()))
                .forEach(this::addConsumers);
        managedBeans.clear();
        if (problems.isEmpty()) {
            problems.attempt(consumerBeans::requireOnePerChannel);
        }
        problems.attempt(() -> new KeyChecks(facts).reportMistakes(plan, connects));
        problems.report().ifPresent(report.problems()::add);
        report.offer(UnpublishedChannels.class, () -> this);
        report.addPreview(this::previewRefinement);
        report.addPreview(() -> report.find(ReadChecks.class)
                .ifPresent(jsonb ->
                        consumerBeans.previewClasses(plan.consumers(), facts.consumers(), payloadBeans, jsonb)));
    }

    private void previewRefinement() {
        if (refined) {
            return;
        }
        DeploymentPlan preview = refine(maps::withoutBeans);
        // The keys of a faulty channel would seem to have no effect.
        if (plan.problems().isEmpty()) {
            new KeyChecks(facts).report(preview, connects);
        }
    }

    private DeploymentPlan refine(Function<String, Map<String, Object>> configurationMaps) {
        var late = new DeploymentFacts.Late(
                configurationMaps, defaults.isActive(), consumerBeans::names, RelayLog.CHANNEL_SETTING::log);
        return new ChannelPlanner(facts).refine(plan, late);
    }

    /**
     * Refines the plan, now that beans can be created, and opens the outbox's own connectors.
     *
     * @throws OutboxConfigurationException for what could not be seen earlier
     */
    public void open(BeanManager beans) {
        refined = true;
        report.require(() -> {
            plan = refine(name -> maps.find(name, beans));
            ignoredKeys = new KeyChecks(facts).report(plan, connects);
        });
        if (connects && ApplicationServer.isKnown()) {
            // If an EJB or an observer of the start fails, the deployer's message does not say why.
            report.previewAndThrowIfAny();
        }
        // The kit cannot know which connector the server will use.
        plan.notices().stream()
                .filter(notice -> connects || notice.message() != ConsumerLog.CONNECTOR_WARNING)
                .forEach(PendingLogMessage::log);
        unrelayed()
                .forEach(channel ->
                        PendingLogMessage.of(ConsumerLog.ONLY_CONSUMED, channel).log());
        plan.channels().values().forEach(each -> each.attributes(facts.config()).forEach(defaults::put));
        if (connects) {
            PendingLogMessage.of(ConsumerLog.SUMMARY, LogText.count(plan.connections(), "connection"))
                    .log();
            direct.open(plan, facts.config(), beans);
        }
        wiring = new ConsumerWiring(plan, facts, consumerBeans, direct);
    }

    @Override
    public Set<String> unpublishedChannels(ClassLoader capture) {
        return isOfAnotherWar(capture) ? Set.of() : unrelayed();
    }

    private Set<String> unrelayed() {
        Set<String> channels = new TreeSet<>();
        if (plan.relay().isPresent()) {
            eventClasses.forEach(each -> channels.add(Channels.of(each.getAnnotation(Outboxed.class), facts.config())));
            channels.removeAll(plan.relayed());
            channels.removeIf(name -> plan.channel(name).problem().isPresent());
        }
        return channels;
    }

    /** Closes the channels' connections, after the node has stopped. */
    public void closeChannels() {
        senders.forEach(ChannelSender::close);
    }

    /** What Reactive Messaging is to create its channels from. It lacks those that the outbox has opened itself. */
    public Config messagingConfig(Config base) {
        return defaults.viewOf(base);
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
