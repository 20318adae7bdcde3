package org.eeoutbox.relay.consumer;

import static org.eeoutbox.internal.config.ChannelProperties.CONNECTOR;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.spi.broker.ConsumerBinding;
import org.eeoutbox.spi.broker.ConsumerBinding.Settings;
import org.eeoutbox.spi.broker.RecordDeserializer;

/**
 * Works out the attributes of an incoming channel from the configuration and the connector's binding. Immutable.
 *
 * @param directConnectors the connectors that the outbox opens itself
 * @param standalone whether a loopback channel uses the direct connector that publishes, rather than the server's
 * @param maps finds a configuration map by its identifier
 */
record IncomingReader(
        ConsumerFacts facts,
        Config config,
        Set<String> directConnectors,
        boolean standalone,
        List<ConsumerBinding> bindings,
        PayloadFormats formats,
        Function<String, Map<String, Object>> maps) {

    private static final String FAILURE_STRATEGY = "failure-strategy";

    /**
     * Creates a reader with the bindings and payload formats on the application's class path, and without configuration
     * maps.
     */
    static IncomingReader load(ConsumerFacts facts, Config config, Set<String> directConnectors, boolean standalone) {
        ClassLoader loader = ApplicationLoader.of(IncomingReader.class);
        List<ConsumerBinding> bindings = ServiceLoader.load(ConsumerBinding.class, loader).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        return new IncomingReader(
                facts,
                config,
                directConnectors,
                standalone,
                bindings,
                PayloadFormats.load(loader),
                identifier -> Map.of());
    }

    IncomingReader with(Function<String, Map<String, Object>> readable) {
        return new IncomingReader(facts, config, directConnectors, standalone, bindings, formats, readable);
    }

    /**
     * Resolves an incoming channel's attributes, with the defaults and overrides that its consumers' settings require.
     */
    IncomingChannel read(String name, ConsumerSettings consumers) {
        String channel = consumers.channel();
        ChannelProperties given = given(channel, name);
        Map<String, String> defaults = defaults(channel, name, given, incoming -> describe(consumers, incoming));
        Optional<RecordDeserializer.Setup> deserializer =
                new ChannelProperties(config, given.prefix(), defaults, given.inherited()).isEnabled()
                        ? deserializer(channel, name, given)
                        : Optional.empty();
        Map<String, String> overrides = new HashMap<>();
        List<String> warnings = new ArrayList<>();
        binding(given).ifPresent(binding -> {
            Settings incoming = describe(consumers, settings(name, given));
            overrides.putAll(binding.overrides(incoming));
            warnings.addAll(binding.warnings(incoming));
        });
        deserializer.ifPresent(setup -> overrides.putAll(setup.overrides()));
        return new IncomingChannel(
                name,
                new ChannelProperties(config, given.prefix(), defaults, given.inherited(), Map.copyOf(overrides)),
                isDirect(given),
                deserializer,
                List.copyOf(warnings));
    }

    /** Adds the consumers' concurrency and failure handling to the settings that a connector's binding gets. */
    private Settings describe(ConsumerSettings consumers, Settings incoming) {
        boolean nacks = consumers.onFailure() == OnFailure.NACK;
        Settings described = consumers.readsAhead() ? incoming.concurrent(consumers.eventsAtOnce(), nacks) : incoming;
        if (consumers.parks() || facts.usesInbox(consumers.channel())) {
            described = described.withSharedState();
        }
        return nacks || consumers.onFailure() == OnFailure.SKIP ? described.withLimitedAttempts() : described;
    }

    /**
     * Whether the incoming channel has a {@code failure-strategy}, which decides what its connector does with a nack.
     */
    boolean hasFailureStrategy(String channel, String name) {
        ChannelProperties given = given(channel, name);
        return given.value(FAILURE_STRATEGY).isPresent()
                || defaults(channel, name, given, UnaryOperator.identity()).containsKey(FAILURE_STRATEGY);
    }

    /** The incoming channel as the application has configured it, or as it follows from the outgoing one. */
    private ChannelProperties given(String channel, String name) {
        ChannelProperties outgoing = outgoing(channel);
        Optional<String> connector = incoming(name)
                .value(CONNECTOR)
                .or(() -> outgoing.value(CONNECTOR).filter(each -> standalone && isDirect(outgoing)));
        Map<String, String> inherited = binding(outgoing)
                .flatMap(each -> {
                    Settings published = settings(channel, outgoing);
                    return each.loopback(connector
                                    .map(published::withLoopbackConnector)
                                    .orElse(published))
                            .or(() -> completeLoopback(each, published, incoming(name)));
                })
                .orElse(Map.of());
        return new ChannelProperties(config, MessagingKeys.incoming(name), Map.of(), inherited);
    }

    /** A channel with its own connector may rely on the defaults of the keys that it omits, so it is left as it is. */
    private static Optional<Map<String, String>> completeLoopback(
            ConsumerBinding binding, Settings outgoing, ChannelProperties loopback) {
        if (loopback.value(CONNECTOR).isPresent() || !loopback.isEnabled()) {
            return Optional.empty();
        }
        return binding.completeLoopback(outgoing, loopback.attributes());
    }

    /** Returns the attribute by which a loopback channel has inherited a queue that other applications may read too. */
    Optional<String> inheritedQueue(IncomingChannel loopback) {
        ChannelProperties effective = loopback.properties();
        if (effective.inherited().isEmpty()) {
            return Optional.empty();
        }
        return binding(effective)
                .flatMap(each -> each.inheritedQueue(
                        effective.inherited(), incoming(loopback.name()).attributes()));
    }

    private Map<String, String> defaults(
            String channel, String name, ChannelProperties given, UnaryOperator<Settings> describe) {
        return binding(given)
                .map(each -> each.defaults(describe.apply(settings(name, given)), facts.group(channel)))
                .orElse(Map.of());
    }

    /**
     * Returns the channel's deserializer if the outbox runs it: with the outbox's own connectors, a configured Kafka
     * serializer, or a generated payload class. Otherwise a server's connector runs the deserializer itself.
     */
    Optional<RecordDeserializer.Setup> deserializer(String channel, String name, ChannelProperties given) {
        boolean applies = given.value(CONNECTOR)
                        .filter(each -> each.startsWith("outbox-"))
                        .isPresent()
                || PayloadFormats.kafkaSerializer(channel, config).isPresent()
                || facts.methodsOf(channel).stream()
                        .anyMatch(each -> each.isCallable()
                                && formats.ofGenerated(Types.raw(each.payloadType()))
                                        .isPresent());
        return binding(given).filter(each -> applies).flatMap(each -> each.deserializer(settings(name, given)));
    }

    /**
     * Whether a channel's connector delivers payloads without deserializing them. Empty if that is unknown, because the
     * connector has no binding.
     */
    Optional<Boolean> deliversRawPayloads(String name, ChannelProperties incoming) {
        return binding(incoming).map(each -> each.deliversRawPayloads(settings(name, incoming)));
    }

    boolean isDirect(ChannelProperties channel) {
        return channel.value(CONNECTOR).filter(directConnectors::contains).isPresent();
    }

    private Settings settings(String name, ChannelProperties channel) {
        return new Settings(name, channel.value(CONNECTOR).orElseThrow(), channel.attributes(), maps);
    }

    private Optional<ConsumerBinding> binding(ChannelProperties channel) {
        return channel.value(CONNECTOR)
                .flatMap(connector -> bindings.stream()
                        .filter(each -> each.supports(connector))
                        .findFirst());
    }

    /** Returns an incoming channel's attributes as configured, without defaults. */
    ChannelProperties incoming(String name) {
        return new ChannelProperties(config, MessagingKeys.incoming(name), Map.of());
    }

    /** Returns an outgoing channel's attributes as configured, without defaults. */
    ChannelProperties outgoing(String name) {
        return new ChannelProperties(config, MessagingKeys.channel(name), Map.of());
    }
}
