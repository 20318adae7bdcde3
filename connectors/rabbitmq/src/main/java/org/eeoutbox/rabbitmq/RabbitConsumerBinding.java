package org.eeoutbox.rabbitmq;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.spi.broker.ConsumerBinding;

/** Gives each group of typed consumers a queue of its own, as a consumer group has its own offsets on Kafka. */
public final class RabbitConsumerBinding implements ConsumerBinding {

    /** How far other aggregates can get ahead of a slow call. RabbitMQ cannot limit the prefetch in bytes. */
    private static final int PREFETCH_PER_CALL = 50;

    private static final int MAX_PREFETCH = 2_000;

    private static final List<String> INHERITED = List.of(
            "uri",
            "addresses",
            "host",
            "port",
            "username",
            "password",
            "virtual-host",
            "connect-timeout",
            "ssl",
            "trust-store-path",
            "trust-store-password",
            "key-store-path",
            "key-store-password",
            "exchange.name",
            "exchange.type",
            "exchange.declare");

    /** For the service loader. */
    public RabbitConsumerBinding() {}

    @Override
    public boolean supports(String connector) {
        return RabbitConnector.NAME.equals(connector);
    }

    @Override
    public Map<String, String> defaults(Settings incoming, String group) {
        Map<String, String> defaults = new HashMap<>();
        if (!usesDefaultExchange(incoming)) {
            defaults.put("queue.name", group);
        }
        incoming.concurrency().ifPresent(calls -> {
            int prefetch = Math.max(QueueReceiver.PREFETCH, Math.min(calls * PREFETCH_PER_CALL, MAX_PREFETCH));
            defaults.put("prefetch", Integer.toString(prefetch));
            defaults.put(AggregateGate.ATTRIBUTE, Boolean.toString(incoming.nacks()));
        });
        return defaults;
    }

    @Override
    public boolean deliversRawPayloads(Settings incoming) {
        return true;
    }

    @Override
    public Optional<Map<String, String>> loopback(Settings outgoing) {
        if (usesDefaultExchange(outgoing)) {
            return Optional.empty();
        }
        return Optional.of(inherited(outgoing));
    }

    /** The default exchange delivers to one queue, which may be another service's, so the application has to name it. */
    @Override
    public Optional<Map<String, String>> completeLoopback(Settings outgoing, Map<String, String> configured) {
        return configured.containsKey("queue.name") ? Optional.of(inherited(outgoing)) : Optional.empty();
    }

    private static Map<String, String> inherited(Settings outgoing) {
        Map<String, String> incoming =
                new HashMap<>(Map.of("connector", outgoing.connector(), "exchange.name", outgoing.name()));
        INHERITED.forEach(name -> value(outgoing, name).ifPresent(value -> incoming.put(name, value)));
        return incoming;
    }

    /** No further queue can be bound to it. */
    private static boolean usesDefaultExchange(Settings channel) {
        return Topology.Exchange.of(new RabbitAttributes(channel.name(), name -> value(channel, name)))
                .name()
                .isEmpty();
    }

    /** An environment variable is listed with dots for its hyphens. */
    private static Optional<String> value(Settings channel, String name) {
        return Stream.of(name, name.replace('-', '.'))
                .map(channel.attributes()::get)
                .filter(Objects::nonNull)
                .findFirst();
    }
}
