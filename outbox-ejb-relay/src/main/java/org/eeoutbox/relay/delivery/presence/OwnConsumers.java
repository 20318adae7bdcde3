package org.eeoutbox.relay.delivery.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.MissedEvents.Interest;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.DescribedConsumer.InboxUse;
import org.eeoutbox.internal.report.DescribedConsumer.Source;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.IncomingChannel;
import org.eeoutbox.relay.consumer.TypedConsumer;

/**
 * This node's consumers, in the form that each table needs.
 *
 * @param node for outbox_node_consumer, without the consumers whose names no table can hold
 * @param subscriptions for outbox_subscription
 * @param interests for outbox_rollout
 */
public record OwnConsumers(NodeDescription node, List<Subscription> subscriptions, List<Interest> interests) {

    /** The attributes that name a consumer group, on Kafka, RabbitMQ and JMS. */
    private static final List<String> GROUPS = List.of("group.id", "queue.name", "subscription");

    private static final List<String> DESTINATIONS = List.of("topic", "topics", "destination", "address");

    /**
     * Describes a new run of the node.
     *
     * @param application the same for all releases of this application
     * @param configured whether that name is from the configuration
     * @param relayed the channels that the node's relay has
     */
    public static OwnConsumers of(
            Collection<ConsumerChannel> channels, String application, boolean configured, Set<String> relayed) {
        List<DescribedConsumer> described = new ArrayList<>();
        List<Subscription> subscriptions = new ArrayList<>();
        List<Interest> interests = new ArrayList<>();
        for (ConsumerChannel channel : channels) {
            interests.addAll(channel.interests(relayed.contains(channel.name())));
            for (TypedConsumer consumer : channel.consumers()) {
                var own = new Subscription(
                        channel.name(),
                        consumer.name(),
                        channel.isLocal(),
                        channel.settings().parks());
                subscriptions.add(own);
                if (channel.name().length() <= OutboxMessage.MAX_CHANNEL
                        && consumer.name().length() <= DescribedConsumer.MAX_NAME) {
                    described.add(describe(consumer, application, own.parks() && relayed.contains(own.ownChannel())));
                }
            }
        }
        return new OwnConsumers(
                new NodeDescription(
                        NodeRecord.newId(), configured ? NodeDescription.named(application) : application, described),
                subscriptions,
                interests);
    }

    private static DescribedConsumer describe(TypedConsumer consumer, String application, boolean sharesCopies) {
        ConsumerChannel channel = consumer.channel();
        Set<TakenType> types = consumer.choices().stream()
                .map(each -> new TakenType(requireNonNullElse(each.type(), ""), requireNonNullElse(each.subtype(), "")))
                .collect(Collectors.toSet());
        return new DescribedConsumer(
                new Source(
                        channel.name(),
                        channel.incoming()
                                .map(incoming -> groupOf(incoming, application))
                                .orElse(Source.LOCAL),
                        sharesCopies),
                consumer.name(),
                new InboxUse(consumer.isIdempotent(), sharesCopies && !channel.isLocal() && consumer.rejectsGaps()),
                consumer.methodNames(),
                types);
    }

    /** Where the attributes show no group, as with AMQP 1.0, each application is taken to have its own. */
    private static String groupOf(IncomingChannel incoming, String application) {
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
