package org.eeoutbox.jms;

import jakarta.jms.JMSException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.ReceiveTransaction;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.support.HeaderValues;
import org.jspecify.annotations.Nullable;

/** A copy of a JMS message that other threads can read. */
final class ReceivedMessage
        implements Message<Object>, EventMetadata, Envelope.Carrier, Assignment.Member, ReceiveTransaction.Member {

    private final Map<String, String> properties = new HashMap<>();
    private final @Nullable Object payload;
    private final int deliveries;
    private final Assignment assignment;
    private final ReceiveTransaction transaction;
    private final BiConsumer<ReceivedMessage, Boolean> acked;
    private final AtomicBoolean responded = new AtomicBoolean();

    /** {@code acked} gets only the first ack or nack. */
    ReceivedMessage(
            jakarta.jms.Message message,
            Assignment assignment,
            ReceiveTransaction transaction,
            BiConsumer<ReceivedMessage, Boolean> acked)
            throws JMSException {
        this.payload = Bodies.read(message);
        this.assignment = assignment;
        this.transaction = transaction;
        this.acked = acked;
        Enumeration<?> names = message.getPropertyNames();
        for (Object name : Collections.list(names)) {
            Optional.ofNullable(message.getObjectProperty(name.toString()))
                    .ifPresent(value -> properties.put(name.toString(), HeaderValues.text(value)));
        }
        // The AMQP binding maps this attribute to the message's content type, which Artemis renames.
        prefix().ifPresent(
                        prefix -> addField(prefix + "datacontenttype", () -> properties.get("JMS_AMQP_ContentType")));
        addField("JMSMessageID", message::getJMSMessageID);
        addField("JMSCorrelationID", message::getJMSCorrelationID);
        addField("JMSReplyTo", message::getJMSReplyTo);
        addField("JMSType", message::getJMSType);
        addField("JMSTimestamp", message::getJMSTimestamp);
        String count = properties.getOrDefault("JMSXDeliveryCount", "");
        int redelivered = count.matches("\\d{1,9}") ? Math.max(2, Integer.parseInt(count)) : Integer.MAX_VALUE;
        this.deliveries = message.getJMSRedelivered() ? redelivered : 1;
    }

    private void addField(String name, Callable<@Nullable Object> field) {
        try {
            Optional.ofNullable(field.call()).ifPresent(value -> properties.putIfAbsent(name, value.toString()));
        } catch (Exception notInJmsForm) {
            // A producer of another protocol has set it. That must not make the message undeliverable.
        }
    }

    /** How often the broker has delivered it, from 1. */
    int deliveries() {
        return deliveries;
    }

    /** Roughly what the payload takes in memory, in bytes. */
    long size() {
        if (payload instanceof String text) {
            return text.length();
        }
        return payload instanceof byte[] bytes ? bytes.length : 0;
    }

    @Override
    public @Nullable Object getPayload() {
        return payload;
    }

    @Override
    public Envelope envelope() {
        return new Envelope(this, payload);
    }

    @Override
    public Assignment assignment() {
        return assignment;
    }

    @Override
    public ReceiveTransaction transaction() {
        return transaction;
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return () -> respond(true);
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return reason -> respond(false);
    }

    @Override
    public Optional<String> attribute(String name) {
        return prefix().map(prefix -> properties.get(prefix + name));
    }

    @Override
    public Map<String, String> attributes() {
        return prefix().map(prefix -> RecordMetadata.attributesIn(properties, prefix))
                .orElse(Map.of());
    }

    /** The other prefixes are those of events that reached the broker over AMQP. */
    private Optional<String> prefix() {
        return Stream.of(PropertyNames.ofAttribute(""), "cloudEvents:", "cloudEvents_")
                .filter(prefix -> properties.containsKey(prefix + "id"))
                .findFirst();
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(properties.getOrDefault(PropertyNames.ofHeader(name), properties.get(name)));
    }

    /** By the names that the producer gave them, so that a parked copy answers {@link #header} alike. */
    @Override
    public Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>();
        properties.forEach((property, value) -> {
            String name = PropertyNames.toHeader(property);
            if (name.equals(property)) {
                headers.putIfAbsent(name, value);
            } else {
                headers.put(name, value);
            }
        });
        return headers;
    }

    private CompletionStage<Void> respond(boolean outcome) {
        if (responded.compareAndSet(false, true)) {
            acked.accept(this, outcome);
        }
        return CompletableFuture.completedFuture(null);
    }
}
