package org.eeoutbox.relay.consumer;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.messaging.MessagingDefaults;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.MessagingKeys;
import org.eeoutbox.spi.RelayMode;
import org.eeoutbox.spi.broker.ConsumerBinding;
import org.eeoutbox.spi.broker.RecordDeserializer;

/** Decides where each channel's consumers get their events from. Channels without a route stay Reactive Messaging's. */
public final class ConsumerRoutes {

    private static final String LOOPBACK = "-loopback";

    private enum Route {
        LOCAL,
        LOOPBACK,
        CONNECTOR
    }

    private final ConsumerDiscovery discovery;
    private final Config config;
    private final Predicate<String> isDirect;
    private final Map<String, Route> routes = new TreeMap<>();
    private final Map<String, ConsumerSettings> consumerSettings = new TreeMap<>();
    private final List<ConsumerBinding> bindings =
            ServiceLoader.load(ConsumerBinding.class, ApplicationLoader.of(ConsumerRoutes.class)).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();
    private final PayloadFormats formats = PayloadFormats.load(ApplicationLoader.of(ConsumerRoutes.class));
    private final Map<String, RecordDeserializer.Setup> deserializers = new ConcurrentHashMap<>();

    /** Starts without routes. {@code isDirect} selects the connectors that Reactive Messaging does not wire. */
    public ConsumerRoutes(ConsumerDiscovery discovery, Config config, Predicate<String> isDirect) {
        this.discovery = discovery;
        this.config = config;
        this.isDirect = isDirect;
    }

    /** Chooses the routes and takes their methods over, after type discovery. Throws for a consumer that cannot work. */
    public void plan(Set<String> outboxChannels) {
        for (String channel : discovery.channels()) {
            route(channel, outboxChannels.contains(channel)).ifPresent(route -> routes.put(channel, route));
        }
        discovery.takeOver(routes.keySet(), this::isLocal, config);
        routes.keySet().forEach(channel -> consumerSettings.put(channel, readSettings(channel)));
        subscriptions().keySet().forEach(channel -> findDeserializer(channel, ConsumerRoutes::noMaps));
        subscriptions().keySet().forEach(this::checkSubscription);
    }

    private Optional<Route> route(String channel, boolean ofOutbox) {
        ChannelProperties incoming = incoming(channel);
        if (ofOutbox && hasConnector(outgoing(channel))) {
            if (!incoming.keys().isEmpty()) {
                throw problem(
                        channel,
                        "has the key '" + incoming.keys().get(0) + "', but that channel is outgoing. Write '"
                                + MessagingKeys.incoming(channel + LOOPBACK) + "*' instead");
            }
            return Optional.of(Route.LOOPBACK);
        }
        if (hasConnector(incoming)) {
            boolean raw = binding(incoming)
                    .filter(each -> each.deliversRawPayloads(settings(channel, incoming, ConsumerRoutes::noMaps)))
                    .isPresent();
            // A method that takes a Message may depend on the connector's metadata.
            raw |= discovery.methodsOf(channel).stream()
                            .allMatch(each -> each.unsupported().isEmpty() && !each.takesMessage())
                    && deserializer(channel, incoming, ConsumerRoutes::noMaps).isPresent();
            boolean direct = incoming.value("connector").filter(isDirect).isPresent()
                    && discovery.methodsOf(channel).stream()
                            .allMatch(each -> each.unsupported().isEmpty());
            return direct || discovery.isTyped(channel, raw) ? Optional.of(Route.CONNECTOR) : Optional.empty();
        }
        if (!ofOutbox && discovery.isTyped(channel, false)) {
            throw problem(
                    channel,
                    "would receive nothing: no @Outboxed event names that channel, and '" + incoming.prefix()
                            + "connector' is not set");
        }
        return ofOutbox ? Optional.of(Route.LOCAL) : Optional.empty();
    }

    /** Other channels keep their deserializer inside the connector, where it has always been. */
    private Optional<RecordDeserializer.Setup> deserializer(
            String channel, ChannelProperties given, Function<String, Map<String, Object>> maps) {
        boolean applies = PayloadFormats.kafkaSerializer(channel, config).isPresent()
                || discovery.methodsOf(channel).stream()
                        .anyMatch(each -> each.unsupported().isEmpty()
                                && formats.ofGenerated(ConsumerMethod.raw(each.payloadType()))
                                        .isPresent());
        return binding(given)
                .filter(each -> applies)
                .flatMap(each -> each.deserializer(settings(sourceName(channel), given, maps)));
    }

    private void checkSubscription(String channel) {
        ChannelProperties source = source(channel, ConsumerRoutes::noMaps);
        if (!hasConnector(source)) {
            throw problem(
                    channel,
                    "would receive nothing, since the events go to a broker. Configure the channel '" + source.prefix()
                            + "*' to read them from there");
        }
        if (source.value("batch").filter(Quantities::isTrue).isPresent()) {
            throw problem(channel, "handles one event per call. Set '" + source.prefix() + "batch' to false");
        }
        boolean deserialized = binding(source)
                .filter(each -> !each.deliversRawPayloads(settings(channel, source, ConsumerRoutes::noMaps)))
                .isPresent();
        if (deserialized && requireNonNull(consumerSettings.get(channel)).parks()) {
            throw problem(
                    channel,
                    "cannot have its events parked, since the connector deserializes them. Remove the deserializer from '"
                            + source.prefix() + "*' and use a PayloadDeserializer bean, or change '"
                            + ConsumerSettings.key(channel, "on-failure") + "'");
        }
    }

    /** Whether this application has an outgoing connector for a channel, or consumers that no connector feeds. */
    public boolean hasDestination(String channel) {
        return hasConnector(outgoing(channel))
                || (discovery.channels().contains(channel) && !hasConnector(incoming(channel)));
    }

    /** Whether the relay delivers the channel in process. */
    public boolean isLocal(String channel) {
        return routes.get(channel) == Route.LOCAL;
    }

    /** The name of the enabled incoming channel that feeds each channel's consumers. */
    public Map<String, String> subscriptions() {
        Map<String, String> subscriptions = new TreeMap<>();
        for (String channel : routes.keySet()) {
            if (!isLocal(channel) && source(channel).isEnabled()) {
                subscriptions.put(channel, sourceName(channel));
            }
        }
        return subscriptions;
    }

    /** The channels that an application has only because it shares its producer's {@code @Outboxed} classes. */
    public Set<String> onlyConsumed() {
        Set<String> fed = new TreeSet<>(routes.keySet());
        fed.removeIf(channel -> routes.get(channel) != Route.CONNECTOR);
        Set<String> found = discovery.onlyConsumed(fed, config);
        found.removeIf(channel -> isLocal(channel) || hasConnector(outgoing(channel)));
        return found;
    }

    private ConsumerSettings readSettings(String channel) {
        boolean hasStrategy = !isLocal(channel)
                && source(channel, ConsumerRoutes::noMaps)
                        .value("failure-strategy")
                        .isPresent();
        ConsumerSettings read = ConsumerSettings.read(
                new ConfigReader(config), channel, hasStrategy ? OnFailure.NACK : OnFailure.RETRY);
        if (read.parks() && RelayMode.of(config) == RelayMode.EXTERNAL) {
            throw ConfigReader.invalid(
                    read.key("on-failure"),
                    "quarantine",
                    "'retry', 'nack' or 'skip' with '" + RelayMode.KEY
                            + "=external', whose reader would publish the parked events");
        }
        if (read.parks()) {
            RouteChecks.requireDistinctNames(discovery.methodsOf(channel));
        }
        return read;
    }

    /** Whether the application has no typed consumer. */
    public boolean isEmpty() {
        return routes.isEmpty();
    }

    /** Whether any channel parks its consumers' failed events. */
    public boolean parks() {
        return consumerSettings.values().stream().anyMatch(ConsumerSettings::parks);
    }

    /** The channels of parked events, once all beans are known. */
    public Set<String> parkedChannels() {
        return consumerSettings.values().stream()
                .filter(ConsumerSettings::parks)
                .flatMap(each -> discovery.consumers(each.channel()).keySet().stream()
                        .map(consumer -> Parking.channel(each.channel(), consumer)))
                .collect(Collectors.toSet());
    }

    /** Creates a dispatcher, once the deployment is valid. */
    public Dispatcher dispatcher(Instance<Object> beans) {
        Map<String, Dispatcher.Consumers> channels = new TreeMap<>();
        consumerSettings.forEach((channel, each) -> {
            // Looked up late, since configuration maps may not have been read yet.
            ChannelDeserializer deserializer = deserializers.containsKey(channel)
                    ? new ChannelDeserializer(
                            channel,
                            () -> requireNonNull(deserializers.get(channel))
                                    .factory()
                                    .get())
                    : null;
            channels.put(
                    channel,
                    new Dispatcher.Consumers(each, isLocal(channel), discovery.consumers(channel), deserializer));
        });
        return new Dispatcher(channels, discovery.firedClasses(), beans, config);
    }

    /** Supplies the incoming channels' defaults and logs the routes, once configuration maps can be read. */
    public void configure(MessagingDefaults defaults, Function<String, Map<String, Object>> maps, boolean relaying) {
        RouteChecks.warnOfUnusedKeys(routes.keySet(), config);
        for (String channel : discovery.channels()) {
            if (isLocal(channel)) {
                (relaying ? ConsumerLog.ROUTE : ConsumerLog.NO_SOURCE).log(null, channel, "by local delivery");
            } else if (routes.containsKey(channel)) {
                if (deserializers.containsKey(channel)) {
                    findDeserializer(channel, maps);
                }
                ChannelProperties source = source(channel, maps);
                defaults.put(source);
                String from = "from '" + source.prefix() + "*'"
                        + source.value("group.id")
                                .map(group -> ", in the group '" + group + "'")
                                .orElse("");
                ConsumerLog.ROUTE.log(
                        null, channel, subscriptions().containsKey(channel) ? from : from + ", which is disabled");
                if (discovery.isGroupOfClass(channel)
                        && source.defaults().containsKey("group.id")
                        && new ChannelProperties(config, source.prefix(), Map.of(), source.inherited())
                                .value("group.id")
                                .isEmpty()) {
                    ConsumerLog.DERIVED_GROUP.log(null, channel, source.prefix(), discovery.group(channel));
                }
            } else if (hasConnector(incoming(channel))
                    && discovery.methodsOf(channel).stream()
                            .anyMatch(each -> each.idempotentName().isPresent())) {
                // No defaults, but profiles and environment variables then work as on the outbox's own channels.
                defaults.put(incoming(channel));
            }
        }
    }

    private static Map<String, Object> noMaps(String unusedIdentifier) {
        return Map.of();
    }

    private String sourceName(String channel) {
        return routes.get(channel) == Route.LOOPBACK ? channel + LOOPBACK : channel;
    }

    /** The incoming channel of a subscription, without the attributes from SmallRye's configuration maps. */
    public ChannelProperties source(String channel) {
        return source(channel, ConsumerRoutes::noMaps);
    }

    private void findDeserializer(String channel, Function<String, Map<String, Object>> maps) {
        deserializer(channel, given(channel, maps), maps).ifPresent(setup -> deserializers.put(channel, setup));
    }

    /** The incoming channel as the application has configured it, or as it follows from the outgoing one. */
    private ChannelProperties given(String channel, Function<String, Map<String, Object>> maps) {
        ChannelProperties outgoing = outgoing(channel);
        Map<String, String> inherited = binding(outgoing)
                .flatMap(each -> each.loopback(settings(channel, outgoing, maps)))
                .orElse(Map.of());
        return new ChannelProperties(config, MessagingKeys.incoming(sourceName(channel)), Map.of(), inherited);
    }

    private ChannelProperties source(String channel, Function<String, Map<String, Object>> maps) {
        String name = sourceName(channel);
        ChannelProperties given = given(channel, maps);
        Map<String, String> defaults = binding(given)
                .map(each ->
                        each.defaults(withConcurrency(channel, settings(name, given, maps)), discovery.group(channel)))
                .orElse(Map.of());
        Map<String, String> overrides = Optional.ofNullable(deserializers.get(channel))
                .map(RecordDeserializer.Setup::overrides)
                .orElse(Map.of());
        return new ChannelProperties(config, given.prefix(), defaults, given.inherited(), overrides);
    }

    private ConsumerBinding.Settings withConcurrency(String channel, ConsumerBinding.Settings incoming) {
        ConsumerSettings consumers = consumerSettings.get(channel); // Null while they are being read.
        return consumers != null && (consumers.concurrency().isPresent() || consumers.parks())
                ? incoming.concurrent(consumers.concurrency().orElse(1), consumers.onFailure() == OnFailure.NACK)
                : incoming;
    }

    private static ConsumerBinding.Settings settings(
            String name, ChannelProperties channel, Function<String, Map<String, Object>> maps) {
        Map<String, String> attributes = new HashMap<>();
        for (String key : channel.keys()) {
            String attribute = key.substring(channel.prefix().length());
            channel.value(attribute).ifPresent(value -> attributes.put(attribute, value));
        }
        return new ConsumerBinding.Settings(name, channel.value("connector").orElseThrow(), attributes, maps);
    }

    private Optional<ConsumerBinding> binding(ChannelProperties channel) {
        return channel.value("connector")
                .flatMap(connector -> bindings.stream()
                        .filter(each -> each.supports(connector))
                        .findFirst());
    }

    private ChannelProperties incoming(String name) {
        return new ChannelProperties(config, MessagingKeys.incoming(name), Map.of());
    }

    private ChannelProperties outgoing(String name) {
        return new ChannelProperties(config, MessagingKeys.channel(name), Map.of());
    }

    private static boolean hasConnector(ChannelProperties channel) {
        return channel.value("connector").isPresent();
    }

    private OutboxConfigurationException problem(String channel, String what) {
        return discovery.methodsOf(channel).get(0).problem(what);
    }
}
