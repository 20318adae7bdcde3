package org.eeoutbox.testing.server.internal;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.consumer.IncomingChannel;
import org.eeoutbox.relay.consumer.TypedConsumer;

/** Finds the application's typed consumers that get the events of an outgoing channel. Thread-safe. */
final class ChannelConsumers {

    private static final List<String> DESTINATIONS =
            List.of("topic", "topics", "destination", "address", "exchange.name");

    private final ConsumerRegistry registry;
    private final Map<String, List<TypedConsumer>> known = new ConcurrentHashMap<>();

    ChannelConsumers(ConsumerRegistry registry) {
        this.registry = registry;
    }

    /** Identifies a consumer by the name of its parking channel, such as {@code orders@billing}. */
    static String keyOf(TypedConsumer consumer) {
        return Parking.channel(consumer.channel().name(), consumer.name());
    }

    List<TypedConsumer> of(String outgoing) {
        return known.computeIfAbsent(
                outgoing,
                channel -> registry.declarations().plans().stream()
                        .filter(plan -> reads(plan, channel))
                        .flatMap(plan -> registry.channel(plan.channel()).consumers().stream())
                        .toList());
    }

    private boolean reads(ConsumerPlan plan, String outgoing) {
        return switch (plan.source()) {
            case LOCAL -> plan.channel().equals(outgoing);
            case LOOPBACK ->
                plan.channel().equals(outgoing) && plan.subscription().isPresent();
            case CONNECTOR ->
                plan.subscription()
                        .filter(incoming -> sharesDestination(incoming, outgoing))
                        .isPresent();
        };
    }

    private boolean sharesDestination(IncomingChannel incoming, String outgoing) {
        var sender = new ChannelProperties(registry.declarations().config(), MessagingKeys.channel(outgoing), Map.of());
        return brokerOf(sender).equals(brokerOf(incoming.properties()))
                && !Collections.disjoint(
                        destinations(sender, outgoing), destinations(incoming.properties(), incoming.name()));
    }

    /** Returns {@code kafka} for both {@code outbox-kafka} and {@code smallrye-kafka}, and nothing for a local channel. */
    private static String brokerOf(ChannelProperties channel) {
        String connector = channel.value(ChannelProperties.CONNECTOR).orElse("");
        return connector.substring(connector.indexOf('-') + 1);
    }

    private static List<String> destinations(ChannelProperties channel, String name) {
        List<String> named = DESTINATIONS.stream()
                .flatMap(attribute -> channel.value(attribute).stream())
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip)
                .toList();
        return named.isEmpty() ? List.of(name) : named;
    }
}
