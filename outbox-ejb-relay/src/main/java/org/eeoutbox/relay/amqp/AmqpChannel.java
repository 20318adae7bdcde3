package org.eeoutbox.relay.amqp;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.qpid.proton.Proton;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.message.Message;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.connector.TcpProbe;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.spi.broker.ConnectorControl;
import org.eeoutbox.spi.broker.DestinationTemplate;

/**
 * Makes AMQP 1.0 messages in the binary mode of the CloudEvents AMQP binding: the payload as one data section, the
 * attributes as application properties {@code cloudEvents:*}, the media type as the content type. A tombstone is
 * a null value without a media type. The message id is the event's, for brokers that drop what they have seen; the group is
 * the aggregate, for brokers that give a group to one consumer at a time. Messages are durable.
 */
record AmqpChannel(ChannelAttributes channel, DestinationTemplate address, Duration deliveryTimeout, Format format)
        implements BoundChannel, ConnectorControl {

    /**
     * What a message carries.
     *
     * @param addressed its own address, about which the connector warns on a link that has one
     * @param duplicateId the property for Artemis's duplicate detection
     * @param jmsNames attributes as {@code cloudEvents_*}, since a JMS property's name cannot contain a colon
     */
    record Format(boolean addressed, boolean duplicateId, boolean jmsNames) {}

    private static final String REJECTED = "message rejected (REJECTED)";

    private static final Pattern CONDITION = Pattern.compile("condition=([^,}]+)");

    /** The conditions that describe the message itself, and Artemis's code for one that its journal cannot hold. */
    private static final Set<String> OF_EVENT =
            Set.of("amqp:link:message-size-exceeded", "amqp:decode-error", "amqp:invalid-field", "AMQ149005");

    /** The two codes are Artemis's for a missing address. */
    private static final Set<String> OF_BROKER =
            Set.of("amqp:resource-limit-exceeded", "amqp:unauthorized-access", "AMQ119002", "AMQ229203");

    /** Usually about the address. RabbitMQ 4.3 gives the second while a queue is down. */
    private static final Set<String> OF_ADDRESS = Set.of("amqp:not-found", "amqp:precondition-failed");

    /** Artemis gives the condition "failed" for most exceptions, and puts its own code into the description. */
    private static final Pattern ARTEMIS_CODE = Pattern.compile("condition=failed, description='.*?(AMQ\\d{6})");

    @Override
    public Message message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        OutboxMessage source = event.message();
        byte[] payload = SharedPayload.of(source);
        Map<String, Object> properties = new LinkedHashMap<>(source.headers());
        String prefix = format.jmsNames() ? "cloudEvents_" : "cloudEvents:";
        String alias = format.jmsNames() ? "cloudEvents:" : "cloudEvents_";
        cloudEvent.forEach(event, (name, value) -> {
            properties.put(prefix + name, value);
            properties.replace(alias + name, value); // The same attribute to a consumer.
        });
        if (format.duplicateId()) {
            properties.put("_AMQ_DUPL_ID", cloudEvent.deduplicationId(event));
        }
        Message message = Proton.message();
        if (format.addressed()) {
            message.setAddress(destination(event));
        }
        message.setDurable(true);
        message.setMessageId(event.id().toString());
        message.setGroupId(source.aggregateId());
        message.setApplicationProperties(new ApplicationProperties(properties));
        if (payload == null) {
            message.setBody(new AmqpValue(null));
        } else {
            message.setBody(new Data(new Binary(payload)));
            message.setContentType(source.contentType());
        }
        return message;
    }

    /** The client has no exception class for the outcome "rejected", which a broker also gives when it is full. */
    @Override
    public Optional<Trouble> classify(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        if (!failure.getClass().getName().startsWith("io.vertx.") || !text.startsWith(REJECTED)) {
            return Optional.empty();
        }
        String reason = Stream.of(ARTEMIS_CODE, CONDITION)
                .flatMap(pattern -> pattern.matcher(text).results())
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
        if (OF_EVENT.contains(reason)) {
            return Optional.of(Trouble.PERMANENT);
        }
        if (!address.isConstant() && (OF_BROKER.contains(reason) || OF_ADDRESS.contains(reason))) {
            return Optional.of(Trouble.DESTINATION);
        }
        return Optional.of(OF_BROKER.contains(reason) ? Trouble.CHANNEL : Trouble.UNKNOWN);
    }

    @Override
    public boolean probe() {
        Optional<String> host = channel.value("host").or(() -> channel.global("amqp-host"));
        Optional<String> port = channel.value("port").or(() -> channel.global("amqp-port"));
        return host.isEmpty() || port.isEmpty() || TcpProbe.mayBeReachable(host.get() + ":" + port.get());
    }

    @Override
    public Optional<ConnectorControl> control() {
        return channel.connector().matches("(smallrye-)?amqp") ? Optional.of(this) : Optional.empty();
    }

    /** One nack makes SmallRye's connector terminate all of its channels, incoming ones too. */
    @Override
    public boolean isolated() {
        return true;
    }

    @Override
    public void close(Object connector) throws ReflectiveOperationException {
        connector.getClass().getMethod("terminate", Object.class).invoke(connector, this);
    }

    @Override
    public Optional<DestinationTemplate> template() {
        return Optional.of(address);
    }

    @Override
    public String system() {
        return "amqp";
    }

    @Override
    public String destination(OutboxEvent event) {
        return address.resolve(event);
    }
}
