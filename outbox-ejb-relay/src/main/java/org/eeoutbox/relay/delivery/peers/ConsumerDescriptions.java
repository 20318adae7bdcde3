package org.eeoutbox.relay.delivery.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.DescribedConsumer.InboxUse;
import org.eeoutbox.internal.report.DescribedConsumer.Source;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.IncomingChannel;
import org.eeoutbox.relay.consumer.TypedConsumer;

/**
 * Describes a node's consumers to the other nodes.
 *
 * @param application the same for all releases of this application
 * @param parksForOtherNodes whether the application's set of defaults does
 * @param relayed the channels that the node's relay has
 */
public record ConsumerDescriptions(String application, boolean parksForOtherNodes, Set<String> relayed) {

    /** The attributes that name a consumer group, on Kafka, RabbitMQ and JMS. */
    private static final List<String> GROUPS = List.of("group.id", "queue.name", "subscription");

    private static final List<String> DESTINATIONS = List.of("topic", "topics", "destination", "address");
    private static final int MAX_NAME = 255;

    /** Leaves out the consumers whose names no table can hold. */
    public NodeDescription of(UUID node, Collection<ConsumerChannel> channels) {
        List<DescribedConsumer> consumers = channels.stream()
                .filter(channel -> channel.name().length() <= OutboxMessage.MAX_CHANNEL)
                .flatMap(channel -> channel.consumers().stream())
                .filter(consumer -> consumer.name().length() <= MAX_NAME)
                .map(this::describe)
                .toList();
        return new NodeDescription(node, application, consumers);
    }

    private DescribedConsumer describe(TypedConsumer consumer) {
        ConsumerChannel channel = consumer.channel();
        boolean sharesCopies = parksForOtherNodes
                && channel.settings().parks()
                && relayed.contains(Parking.channel(channel.name(), consumer.name()));
        Set<TakenType> types = consumer.choices().stream()
                .map(each -> new TakenType(requireNonNullElse(each.type(), ""), requireNonNullElse(each.subtype(), "")))
                .collect(Collectors.toSet());
        return new DescribedConsumer(
                new Source(channel.name(), channel.incoming().map(this::groupOf).orElse(Source.LOCAL), sharesCopies),
                consumer.name(),
                new InboxUse(consumer.isIdempotent(), sharesCopies && !channel.isLocal() && consumer.rejectsGaps()),
                consumer.methodNames(),
                types);
    }

    /** Where the attributes show no group, as with AMQP 1.0, each application is taken to have its own. */
    private String groupOf(IncomingChannel incoming) {
        Map<String, String> attributes = incoming.properties().attributes();
        String identity =
                first(GROUPS, attributes, application) + '\n' + first(DESTINATIONS, attributes, incoming.name());
        return UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).toString();
    }

    private static String first(List<String> names, Map<String, String> attributes, String otherwise) {
        for (String name : names) {
            String value = attributes.get(name);
            if (value != null) {
                return value;
            }
        }
        return otherwise;
    }
}
