package org.eeoutbox.relay.consumer;

import static org.eeoutbox.internal.config.ChannelProperties.CONNECTOR;
import static org.eeoutbox.internal.config.ChannelProperties.LOOPBACK;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerPlan.Source;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.spi.Channels;

/**
 * Decides whether the outbox calls a channel's {@code @Incoming} methods, and where their events come from. Immutable.
 *
 * <p>A channel has one caller: if the outbox calls one of its methods, it calls them all. It also calls a method that
 * takes a generated class from a Kafka deserializer, if the application has no converter or configuration map. Such a
 * class is never upcast.
 *
 * <p>The outbox opens its own connectors itself without Reactive Messaging, and in an EAR whose modules share the
 * outbox. It then also calls plain methods that take text or bytes.
 */
public final class ConsumerPlanner {

    private final ConsumerFacts facts;
    private final Config config;
    private final ConfigReader values;
    private final IncomingReader reader;

    /**
     * Creates a planner for the discovered consumers.
     *
     * @param directConnectors the connectors that the outbox opens itself, without Reactive Messaging
     * @param standalone whether a loopback channel prefers a direct connector to the server's
     */
    public ConsumerPlanner(ConsumerFacts facts, Config config, Set<String> directConnectors, boolean standalone) {
        this.facts = facts;
        this.config = config;
        this.values = new ConfigReader(config);
        this.reader = IncomingReader.load(facts, config, directConnectors, standalone);
    }

    /**
     * Plans the delivery to one channel's {@code @Incoming} methods.
     *
     * @param ofOutbox the channels that the application's events are stored for
     * @return empty if the methods are left to Reactive Messaging
     * @throws OutboxConfigurationException for a consumer that cannot work
     */
    public Optional<ConsumerPlan> plan(String channel, Set<String> ofOutbox) {
        return source(channel, ofOutbox).map(source -> {
            requireCallable(channel);
            Map<ConsumerMethod, EventSelector> methods = new LinkedHashMap<>();
            facts.methodsOf(channel).forEach(method -> methods.put(method, selector(method, ofOutbox)));
            Optional<String> name = Optional.of(source == Source.LOOPBACK ? channel + LOOPBACK : channel)
                    .filter(each -> source != Source.LOCAL);
            ConsumerSettings settings = settings(channel, name);
            if (!settings.parks()) {
                IsolationSettings.requireOff(values, channel, settings);
                methods.keySet()
                        .forEach(method -> IsolationSettings.requireOff(
                                values, RetrySettings.scope(channel, method.consumerName()), settings));
            }
            ConsumerPlan plan = new ConsumerPlan(
                    source,
                    settings,
                    new RetrySettings(config, facts).read(channel, source == Source.LOCAL || settings.parks()),
                    Collections.unmodifiableMap(methods),
                    name.map(each -> reader.read(each, settings)));
            plan.subscription().ifPresent(incoming -> check(incoming, settings));
            return plan;
        });
    }

    /**
     * Completes a plan with the connector attributes from configuration map beans, which cannot be read during
     * discovery. The plan's source, settings and methods stay the same.
     */
    public ConsumerPlan refine(ConsumerPlan plan, Function<String, Map<String, Object>> maps) {
        return new ConsumerPlan(
                plan.source(),
                plan.settings(),
                plan.retries(),
                plan.methods(),
                plan.incoming().map(early -> reader.with(maps).read(early.name(), plan.settings())));
    }

    private Optional<Source> source(String channel, Set<String> ofOutbox) {
        ChannelProperties incoming = reader.incoming(channel);
        if (ofOutbox.contains(channel) && hasConnector(reader.outgoing(channel))) {
            Optional<String> misplaced = incoming.keys().stream()
                    .filter(key -> !isVariableOfAnother(key, channel))
                    .findFirst();
            if (misplaced.isPresent()) {
                throw problem(
                        channel,
                        "has the key '" + misplaced.get() + "', but that channel is outgoing. Write '"
                                + MessagingKeys.incoming(channel + LOOPBACK) + "*' instead");
            }
            return Optional.of(Source.LOOPBACK);
        }
        if (hasConnector(incoming)) {
            return takesOver(channel, incoming) ? Optional.of(Source.CONNECTOR) : Optional.empty();
        }
        if (ofOutbox.contains(channel)) {
            return Optional.of(Source.LOCAL);
        }
        if (facts.methodsOf(channel).stream().anyMatch(ConsumerMethod::needsTypedDelivery)) {
            throw problem(
                    channel,
                    "would receive nothing: no @Outboxed event names that channel, and '" + incoming.prefix()
                            + "connector' is not set");
        }
        return Optional.empty();
    }

    /**
     * Whether a key is an environment variable of another channel with a longer name. For example, {@code
     * ..._INCOMING_ORDERS_LOOPBACK_GROUP_ID} also begins like the variables of the channel {@code orders}.
     */
    private boolean isVariableOfAnother(String key, String channel) {
        ConfigKey variable = ConfigKey.variableOf(key.replace("\"", ""));
        return new ConfigKeys(config).hasVariable(variable.text())
                && facts.channels().stream()
                        .flatMap(name -> Stream.of(name, name + LOOPBACK))
                        .filter(name -> name.length() > channel.length())
                        .map(name -> MessagingKeys.incoming(name).replace("\"", ""))
                        .anyMatch(prefix -> variable.after(prefix).isPresent());
    }

    /**
     * Whether the outbox calls the methods of a connector's channel itself. A channel of a server's connector is left
     * to Reactive Messaging if that can call its methods.
     */
    private boolean takesOver(String channel, ChannelProperties incoming) {
        List<ConsumerMethod> methods = facts.methodsOf(channel);
        boolean callable = methods.stream().allMatch(ConsumerMethod::isCallable);
        boolean raw = reader.deliversRawPayloads(channel, incoming).orElse(false)
                // A method that takes a Message may depend on the connector's metadata.
                || (callable
                        && methods.stream().noneMatch(ConsumerMethod::takesMessage)
                        && reader.deserializer(channel, channel, incoming).isPresent());
        return (callable && reader.isDirect(incoming))
                // Bridges and overridden methods count too, since a channel that moved between the outbox and Reactive
                // Messaging would change its consumer group.
                || (callable ? facts.declarationsOf(channel) : methods)
                        .stream().anyMatch(ConsumerMethod::needsTypedDelivery)
                || (raw
                        && !facts.convertsPayloads()
                        && methods.stream().anyMatch(ConsumerMethod::takesApplicationClass));
    }

    /** Reports all of a channel's methods that the outbox cannot call, so that one deployment shows them. */
    private void requireCallable(String channel) {
        Problems problems = new Problems();
        facts.methodsOf(channel).forEach(method -> problems.attempt(method::requireCallable));
        problems.throwIfAny();
    }

    private EventSelector selector(ConsumerMethod method, Set<String> ofOutbox) {
        List<Optional<Source>> sources =
                method.channels().stream().map(each -> source(each, ofOutbox)).toList();
        if (sources.contains(Optional.empty())) {
            throw method.problem("reads a channel of the outbox and another one. Write a method for each");
        }
        EventSelector selector = EventSelector.of(method, facts.eventClasses(), config);
        if (sources.stream().allMatch(Optional.of(Source.LOCAL)::equals)) {
            RouteChecks.requireEvents(method, selector, facts.eventClasses(), config);
        }
        return selector;
    }

    /**
     * Reads a channel's settings and resolves its {@code on-failure}. A connector's {@code failure-strategy} overrides
     * the general {@code on-failure}, and a general {@code park} falls back to {@code retry} where parking is
     * impossible.
     */
    private ConsumerSettings settings(String channel, Optional<String> incoming) {
        boolean nacks = incoming.filter(name -> reader.hasFailureStrategy(channel, name))
                .isPresent();
        ConsumerSettings read =
                ConsumerSettings.read(values, channel, nacks ? OnFailure.NACK : generalOnFailure(), incoming.isEmpty());
        if (read.parks()
                && ConsumerSettings.onFailure(values, channel).isEmpty()
                && incoming.flatMap(name -> whyNotParked(channel, reader.read(name, read)))
                        .isPresent()) {
            return ConsumerSettings.read(values, channel, OnFailure.RETRY, incoming.isEmpty());
        }
        if (read.parks() && RelayMode.of(config) == RelayMode.EXTERNAL) {
            SettingValue written = ConsumerSettings.value(values, Setting.CONSUMER_ON_FAILURE, channel);
            throw ConfigReader.invalid(
                    written.key(),
                    written.text(),
                    "'retry', 'nack' or 'skip' with '" + RelayMode.KEY
                            + "=external', whose reader would publish the parked events");
        }
        if (read.parks()) {
            RouteChecks.requireDistinctNames(facts.methodsOf(channel));
        }
        return read;
    }

    private OnFailure generalOnFailure() {
        SettingValue general = values.get(Setting.CONSUMER_ON_FAILURE, Setting.ALL_CHANNELS);
        // With an external reader the default is to retry, since that reader would publish the parked events.
        return general.isSet() || RelayMode.of(config) != RelayMode.EXTERNAL
                ? ConsumerSettings.onFailure(general)
                : OnFailure.RETRY;
    }

    /**
     * Returns why a channel cannot park by default, if it cannot. For a view in memory, parking would put all nodes
     * into one consumer group, so that each saw only a part of the topic.
     */
    private Optional<String> whyNotParked(String channel, IncomingChannel incoming) {
        if (incoming.commitsNoOffsets() && !facts.usesInbox(channel)) {
            return Optional.of("it commits no offsets, as for a view in memory that needs every event on each node");
        }
        if (isDeserialized(channel, incoming)) {
            return Optional.of(
                    "its connector deserializes the events, which a PayloadDeserializer bean could do instead");
        }
        return Optional.empty();
    }

    private boolean isDeserialized(String channel, IncomingChannel incoming) {
        ChannelProperties source = incoming.properties();
        return source.isEnabled()
                && !reader.deliversRawPayloads(channel, source).orElse(true);
    }

    private void check(IncomingChannel incoming, ConsumerSettings settings) {
        String channel = settings.channel();
        ChannelProperties source = incoming.properties();
        if (!hasConnector(source)) {
            throw problem(
                    channel,
                    "would receive nothing, since the events go to a broker. Configure the channel '" + source.prefix()
                            + "*' to read them from there");
        }
        if (source.value("batch").filter(Quantities::isTrue).isPresent()) {
            throw problem(channel, "handles one event per call. Set '" + source.prefix() + "batch' to false");
        }
        if (settings.parks() && isDeserialized(channel, incoming)) {
            throw problem(
                    channel,
                    "cannot have its events parked, since the connector deserializes them. Remove the deserializer from '"
                            + source.prefix() + "*' and use a PayloadDeserializer bean, or change '"
                            + settings.key("on-failure") + "'");
        }
    }

    /** Whether this application has an outgoing connector for a channel, or consumers that no connector feeds. */
    public boolean hasDestination(String channel) {
        return hasConnector(reader.outgoing(channel))
                || (!facts.methodsOf(channel).isEmpty() && !hasConnector(reader.incoming(channel)));
    }

    /** The channels that an application has only because it shares its producer's {@code @Outboxed} classes. */
    public Set<String> onlyConsumed(List<ConsumerPlan> plans) {
        Set<String> found = new TreeSet<>();
        for (ConsumerPlan plan : plans) {
            if (plan.source() == Source.CONNECTOR) {
                found.add(plan.channel());
                plan.methods().values().stream()
                        .flatMap(selector -> selector.choices().stream())
                        .flatMap(choice -> EventClasses.hierarchy(Types.raw(choice.javaType())).stream())
                        .filter(facts.eventClasses()::contains)
                        .forEach(type -> found.add(channelOf(type)));
            }
        }
        facts.injected().forEach(type -> found.remove(channelOf(type)));
        found.removeAll(Channels.configured(config));
        found.removeIf(this::hasDestination);
        return found;
    }

    /**
     * Returns a warning for each local channel on which the application fires nothing. An {@code Event<Object>} can
     * fire any class, so if one is injected, only channels with an {@code mp.messaging.incoming} key are reported.
     */
    public List<PendingLogMessage> neverFired(List<ConsumerPlan> plans) {
        Set<String> fired = new TreeSet<>(Channels.configured(config));
        facts.fired().forEach(each -> fired.add(channelOf(each.marked())));
        List<PendingLogMessage> notices = new ArrayList<>();
        for (ConsumerPlan plan : plans) {
            String channel = plan.channel();
            ChannelProperties incoming = reader.incoming(channel);
            boolean hasKeys = incoming.keys().stream().anyMatch(key -> !isVariableOfAnother(key, channel));
            if (plan.source() == Source.LOCAL && !fired.contains(channel) && (hasKeys || !facts.firesAnyClass())) {
                notices.add(PendingLogMessage.of(ConsumerLog.NEVER_FIRED, channel, incoming.prefix()));
            }
        }
        return notices;
    }

    private String channelOf(Class<?> eventClass) {
        return Channels.of(eventClass.getAnnotation(Outboxed.class), config);
    }

    /**
     * The attributes of a channel whose {@code @Idempotent} methods Reactive Messaging calls. They have no defaults, but
     * profiles and environment variables work in them as on the outbox's own channels.
     */
    public Optional<ChannelProperties> ofUntyped(String channel) {
        return Optional.of(reader.incoming(channel)).filter(each -> facts.usesInbox(channel) && hasConnector(each));
    }

    /** Throws if a consumer group, queue or subscription has a derived or a shared name, and the configuration forbids that. */
    public void checkNames(List<ConsumerPlan> plans) {
        new DerivedNames(facts, config).check(plans);
        Mistake.refuse(SharedGroups.among(plans));
    }

    /** Returns the messages to log at startup: where each channel's events come from, and any warnings. */
    public List<PendingLogMessage> notices(List<ConsumerPlan> plans, boolean relaying) {
        List<PendingLogMessage> notices = new ArrayList<>();
        for (ConsumerPlan plan : plans) {
            notices.addAll(plan.incoming()
                    .map(incoming -> notices(plan.channel(), incoming.properties()))
                    .orElseGet(() -> List.of(PendingLogMessage.of(
                            relaying ? ConsumerLog.ROUTE : ConsumerLog.NO_SOURCE,
                            plan.channel(),
                            "by local delivery"))));
            plan.subscription().stream()
                    .flatMap(incoming -> incoming.warnings().stream())
                    .forEach(text ->
                            notices.add(PendingLogMessage.of(ConsumerLog.CONNECTOR_WARNING, plan.channel(), text)));
            if (!relaying
                    && plan.settings().parks()
                    && plan.subscription().isPresent()
                    && !ConsumerSettings.value(values, Setting.CONSUMER_ON_FAILURE, plan.channel())
                            .isSet()) {
                notices.add(PendingLogMessage.of(ConsumerLog.PARKS_WITHOUT_RELAY, plan.channel()));
            }
            if (plan.settings().onFailure() == OnFailure.RETRY
                    && generalOnFailure() == OnFailure.PARK
                    && ConsumerSettings.onFailure(values, plan.channel()).isEmpty()) {
                plan.subscription()
                        .flatMap(incoming -> whyNotParked(plan.channel(), incoming))
                        .ifPresent(reason ->
                                notices.add(PendingLogMessage.of(ConsumerLog.NOT_PARKED, plan.channel(), reason)));
            }
        }
        return notices;
    }

    private List<PendingLogMessage> notices(String channel, ChannelProperties source) {
        List<PendingLogMessage> notices = new ArrayList<>();
        String from = "from '" + source.prefix() + "*'"
                + source.value("group.id")
                        .map(group -> ", in the group '" + group + "'")
                        .orElse("");
        notices.add(PendingLogMessage.of(
                ConsumerLog.ROUTE, channel, source.isEnabled() ? from : from + ", which is disabled"));
        notices.addAll(new DerivedNames(facts, config).advice(channel, source));
        return notices;
    }

    private static boolean hasConnector(ChannelProperties channel) {
        return channel.value(CONNECTOR).isPresent();
    }

    private OutboxConfigurationException problem(String channel, String what) {
        return facts.methodsOf(channel).get(0).problem(what);
    }
}
