package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.jspecify.annotations.Nullable;

/** One channel's typed consumers, and how its messages are read. Thread-safe. */
public final class ConsumerChannel {

    private final ConsumerPlan plan;
    private final ConsumerContext context;
    private final EventKnowledge knowledge;
    private final OwnTopic ownTopic;
    private final ForeignFormat foreign;
    private final @Nullable ChannelDeserializer deserializer;
    private final List<TypedConsumer> consumers;
    private final boolean view;
    private final AtomicBoolean warnedOfConnectJson = new AtomicBoolean();

    ConsumerChannel(
            ConsumerPlan plan,
            Map<String, List<ConsumerBean>> methods,
            ConsumerContext context,
            EventKnowledge knowledge,
            Declarations declarations) {
        this.plan = plan;
        this.context = context;
        this.knowledge = knowledge;
        this.ownTopic = new OwnTopic(plan, declarations, context.support());
        this.foreign = plan.source() == ConsumerPlan.Source.LOCAL
                ? ForeignFormat.none(plan.channel())
                : plan.settings().foreign();
        this.deserializer = plan.incoming()
                .flatMap(IncomingChannel::deserializer)
                .map(setup -> new ChannelDeserializer(plan.channel(), setup.factory()))
                .orElse(null);
        this.consumers = methods.entrySet().stream()
                .map(each -> new TypedConsumer(
                        this, each.getKey(), each.getValue(), plan.retries().of(each.getKey()), context))
                .toList();
        this.view = plan.incoming().filter(IncomingChannel::commitsNoOffsets).isPresent()
                && !plan.settings().parks()
                && consumers.stream().noneMatch(TypedConsumer::isIdempotent);
    }

    /** Returns the channel's name as written in {@code @Incoming}. */
    public String name() {
        return plan.channel();
    }

    /**
     * Returns the name under which the connector knows the channel, such as {@code orders-loopback}. Empty for a local
     * channel.
     */
    public Optional<String> incomingName() {
        return plan.incoming().map(IncomingChannel::name);
    }

    /** Returns the connector's channel; empty for a local channel. */
    public Optional<IncomingChannel> incoming() {
        return plan.incoming();
    }

    public ConsumerSettings settings() {
        return plan.settings();
    }

    /** Whether the relay delivers this channel's events in process, without a broker. */
    public boolean isLocal() {
        return plan.source() == ConsumerPlan.Source.LOCAL;
    }

    /** Returns the test for events of the application's other releases, which finds none unless it reads its own topic. */
    public OwnTopic ownTopic() {
        return ownTopic;
    }

    /** Whether the channel reads its whole topic at each start, to build a view in memory. */
    boolean isView() {
        return view;
    }

    /**
     * Returns the event types that this channel's consumers could miss because another node delivers them. Empty for a
     * view in memory, or if this node does not read the channel.
     *
     * @param relayed whether this node's relay has the channel
     */
    public List<MissedEvents.Interest> interests(boolean relayed) {
        boolean reads = isLocal() ? relayed : plan.subscription().isPresent();
        if (view || !reads) {
            return List.of();
        }
        MissedEvents.Transport transport =
                switch (plan.source()) {
                    case LOCAL -> MissedEvents.Transport.LOCAL;
                    case LOOPBACK -> relayed ? MissedEvents.Transport.LOOPBACK : MissedEvents.Transport.BROKER;
                    case CONNECTOR -> MissedEvents.Transport.BROKER;
                };
        return consumers.stream()
                .flatMap(each -> each.interests(transport).stream())
                .toList();
    }

    /** Whether the inbox has an event for a consumer, which this release need not have. */
    public boolean hasProcessed(String consumer, EventMetadata event, TenantScope tenant) {
        return tenant.call(() -> context.support().hasProcessed(event, name(), consumer));
    }

    /** Looks up the default store's list of nodes. */
    public NodeDirectory nodes() {
        return context.nodes().get();
    }

    /** Returns an event's type, or an empty string. Throws for a structured CloudEvent that cannot be read. */
    public String typeOf(Envelope event) {
        return event.metadata()
                .attribute("type")
                .or(() -> context.support().unwrap(event).metadata().attribute("type"))
                .orElse("");
    }

    /** Returns the channel's consumers, in the order in which they are called. */
    public List<TypedConsumer> consumers() {
        return consumers;
    }

    /** Returns the retry policy for failures that belong to no single consumer, such as an unreadable message. */
    public RetryPolicy policy() {
        return plan.retries().channel();
    }

    /** Names the partition or queue that holds a message, for operators. The event is null if it cannot be read. */
    public String placeOf(@Nullable Envelope event) {
        if (event != null && event.metadata().offset().isPresent()) {
            EventMetadata record = event.metadata();
            return "at offset " + record.offset().getAsLong() + " of "
                    + record.topic().orElse(name()) + "-" + record.partition().orElse(0);
        }
        Optional<String> source = incoming()
                .flatMap(incoming -> Stream.of("queue.name", "destination", "address", "topic")
                        .flatMap(attribute -> incoming.properties().value(attribute).stream())
                        .findFirst());
        return "in '" + source.orElse(name()) + "'";
    }

    /** Turns a connector's message into an event. */
    public Envelope read(Object message) {
        return identify(context.support().read(message));
    }

    /**
     * Sets an event's id and type from the channel's {@code id-header} and {@code type-header}, if those are
     * configured.
     */
    public Envelope identify(Envelope event) {
        return foreign.identify(event);
    }

    /** Returns how the channel reads messages that are not CloudEvents. A local channel has no such messages. */
    ForeignFormat foreign() {
        return foreign;
    }

    Stream<ConsumerBean> methods() {
        return consumers.stream().flatMap(each -> each.methods().stream());
    }

    /**
     * Removes Kafka Connect's envelope if the channel is configured to. Warns once of an unexpected envelope, since a
     * class that is read from it would silently have empty fields.
     */
    Envelope open(Envelope event) {
        if (foreign.overlooksConnectJson(event) && !warnedOfConnectJson.getAndSet(true)) {
            ConsumerLog.CONNECTOR_WARNING.log(
                    null,
                    name(),
                    "a payload is still wrapped by Kafka Connect's JsonConverter. Set '"
                            + Setting.CONSUMER_CONNECT_JSON.key(name())
                            + "' to true to unwrap it, or to false if they read it as it is.");
        }
        return foreign.open(event);
    }

    /** Applies the channel's own deserializer, if it has one. May block, for a schema registry. */
    Envelope deserialize(Envelope event, TenantScope tenant) {
        return deserializer == null || context.decoder().isEncrypted(event.metadata())
                ? event
                : deserializer.apply(event, tenant);
    }

    /**
     * Handles an event whose type one consumer does not accept. If no consumer of the channel accepts it, throws or
     * logs, depending on {@code unknown-types}.
     */
    public void checkUnknownType(TypedConsumer consumer, EventMetadata event, LogLimiter limiter) {
        if (methods().anyMatch(each -> each.selector().select(event).isPresent())) {
            return;
        }
        if (settings().unknownTypes() == UnknownTypes.FAIL) {
            throw new OutboxMessageException("No consumer of channel '" + name() + "' takes events of type '"
                    + ConsumerLog.printable(event.type()) + "'. Add one, or set '"
                    + settings().key("unknown-types") + "' to 'skip'.");
        }
        if (consumers.get(0).equals(consumer)) {
            ConsumerLog skipped = isLocal() ? ConsumerLog.UNDELIVERED : ConsumerLog.UNKNOWN_TYPE;
            skipped.limited(limiter, "", null, settings().names().of(event), name(), event.type());
        }
    }

    /**
     * Returns why a local event must be left to another deployment that knows its type or version. Empty if this
     * deployment can handle it.
     */
    public Optional<String> whyUnknown(OutboxEvent event) {
        OutboxMessage message = event.message();
        EventMetadata metadata = EventMetadata.of(Map.of("type", message.type()), message.headers());
        List<EventSelector.Choice> choices = methods()
                .flatMap(each -> each.selector().select(metadata).stream())
                .toList();
        boolean unknown;
        if (choices.isEmpty()) {
            unknown = switch (settings().unknownTypes()) {
                case KEEP -> true;
                case SKIP -> false;
                case AUTO, FAIL -> !knowledge.isOwn(name(), message);
            };
        } else {
            unknown = choices.stream()
                            .anyMatch(
                                    choice -> choice.newestVersion() != 0 && choice.newestVersion() < message.version())
                    && !knowledge.isOwn(name(), message);
        }
        return unknown
                ? Optional.of("No consumer of the deployment that found it takes version " + message.version() + " of "
                        + OwnTopic.describe(metadata) + ".")
                : Optional.empty();
    }

    /** Counts a failure for each of the channel's idempotent consumers, so that the metrics show them as failing. */
    public void reportFailure() {
        consumers.forEach(TypedConsumer::countFailure);
    }

    /** Releases the channel's own deserializer, once no more events are delivered. */
    public void close() {
        if (deserializer != null) {
            deserializer.close();
        }
    }
}
