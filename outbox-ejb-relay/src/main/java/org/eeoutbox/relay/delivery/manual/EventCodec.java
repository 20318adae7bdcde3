package org.eeoutbox.relay.delivery.manual;

import static java.util.Objects.requireNonNullElse;

import jakarta.enterprise.inject.Instance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.consumer.EventSelector;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.spi.PayloadFormat;
import org.eeoutbox.spi.PayloadSerializer;

/** Converts between a test's event objects and messages, with the application's serializer, deserializer and keys. */
public record EventCodec(
        Instance<Object> beans,
        ConsumerRegistry registry,
        Config config,
        Supplier<PayloadSerializer> defaultSerializer) {
    private static final String SOURCE = "/outbox-test";

    /** Decrypts and deserializes the messages of one class, apart from tombstones. */
    public <T> List<T> decode(List<OutboxMessage> messages, Class<T> type) {
        EventSelector selector = selector(type);
        List<T> events = new ArrayList<>();
        for (OutboxMessage message : messages) {
            Envelope envelope = envelope(message, Instant.EPOCH);
            selector.select(envelope.metadata())
                    .ifPresent(choice -> scopeOf(message)
                            .run(() -> Optional.ofNullable(registry.decode(envelope, choice.inAnyVersion()))
                                    .map(type::cast)
                                    .ifPresent(events::add)));
        }
        return List.copyOf(events);
    }

    /**
     * Returns the scope of a message's tenant, since the deserializer or the decryption key may depend on the tenant.
     */
    private TenantScope scopeOf(OutboxMessage message) {
        return registry.tenancy()
                .flatMap(tenancy -> TenantNames.of(message).map(tenancy::scope))
                .orElse(TenantScope.NONE);
    }

    /** Serializes an event as another service would. */
    public OutboxMessage encode(String channel, Object event) {
        PayloadFormats formats = PayloadFormats.load(ApplicationLoader.of(EventCodec.class));
        Class<?> eventClass = event.getClass();
        // A consumer's generated class carries no event type, so the consuming method provides it.
        EventSelector.Choice choice = formats.ofGenerated(eventClass)
                .flatMap(generated -> registry.choiceOf(channel, eventClass))
                .orElseGet(() -> selector(eventClass).choices().stream()
                        .filter(each -> each.javaType().equals(eventClass))
                        .findFirst()
                        .orElseThrow());
        OutboxMessage.Builder message = foreign(channel, requireNonNullElse(choice.type(), eventClass.getName()))
                .version(Math.max(1, choice.newestVersion()));
        Optional.ofNullable(choice.subtype()).ifPresent(subtype -> message.header(Outboxed.SUBTYPE_HEADER, subtype));
        PayloadSerializer serializer = serializer(channel, eventClass);
        Optional.ofNullable(serializer.serialize(event)).ifPresent(message::payload);
        return message.contentType(serializer.contentType()).build();
    }

    /** Returns the serializer that capture would choose for an event class, without encryption. */
    public PayloadSerializer serializer(String channel, Class<?> eventClass) {
        Optional<PayloadFormat> format =
                PayloadFormats.load(ApplicationLoader.of(EventCodec.class)).forWriting(eventClass, channel, config);
        if (format.isPresent()) {
            return format.get();
        }
        Instance<PayloadSerializer> custom = beans.select(PayloadSerializer.class);
        return custom.isUnsatisfied() ? defaultSerializer.get() : custom.get();
    }

    /** Returns a builder for a message that simulates another service's event. */
    public static OutboxMessage.Builder foreign(String channel, String type) {
        return OutboxMessage.about("test", "test").channel(channel).type(type);
    }

    /** Converts a message to a delivered event with a random id and no sequence. */
    public static Envelope envelope(OutboxMessage message, Instant time) {
        return envelope(message, OptionalLong.empty(), time);
    }

    /** Converts a message to a delivered event with a random id and the given sequence. */
    public static Envelope envelope(OutboxMessage message, OptionalLong sequence, Instant time) {
        return Envelope.of(
                new OutboxEvent(UUID.randomUUID(), message, sequence, OptionalLong.empty(), time, 0, 1), SOURCE);
    }

    /** Adds the key that the outbox gives a Kafka record. */
    public static Envelope withKey(Envelope event) {
        EventMetadata metadata = event.metadata();
        Map<String, String> key = metadata.attribute("partitionkey")
                .map(id -> Map.of(BrokerRecord.KEY, id))
                .orElse(Map.of());
        return new Envelope(new RecordMetadata(metadata.attributes(), metadata.headers(), key), event.payload());
    }

    private EventSelector selector(Class<?> type) {
        EventSelector selector = EventSelector.of(type, config);
        if (selector.choices().isEmpty()) {
            throw new IllegalArgumentException(
                    type.getName()
                            + " has no event type. Mark it @Outboxed or @ConsumedEvent, or use the variant of this method that needs no class.");
        }
        return selector;
    }
}
