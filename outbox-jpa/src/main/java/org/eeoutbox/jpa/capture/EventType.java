package org.eeoutbox.jpa.capture;

import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.jpa.capture.metadata.DueTimes;
import org.eeoutbox.jpa.capture.metadata.EventHeaders;
import org.eeoutbox.jpa.payload.FiredClassCheck;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.MappedEvent;
import org.eeoutbox.spi.PayloadSerializer;

/** What the outbox knows of an event class, checked once. */
record EventType(
        Class<?> eventClass,
        String aggregate,
        String type,
        int version,
        boolean ordered,
        String channel,
        AggregateIdAccessor idAccessor,
        EventHeaders headers,
        DueTimes dueTimes) {

    /** A class that is marked {@link Outboxed}. */
    static EventType of(Class<?> eventClass, Config config) {
        Outboxed outboxed = eventClass.getAnnotation(Outboxed.class);
        return checked(
                "@Outboxed on " + eventClass.getName(),
                new EventType(
                        eventClass,
                        outboxed.aggregate(),
                        outboxed.type(),
                        outboxed.version(),
                        outboxed.ordered(),
                        Channels.of(outboxed, config),
                        AggregateIdAccessor.of(eventClass),
                        new EventHeaders(eventClass),
                        new DueTimes(eventClass)));
    }

    /** A class that the configuration maps. */
    static EventType of(MappedEvent mapped, ClassLoader loader, Config config) {
        Class<?> eventClass = load(mapped, loader);
        return checked(
                MappedEvent.PREFIX + '"' + mapped.className() + "\".*",
                new EventType(
                        eventClass,
                        required(mapped, "aggregate"),
                        required(mapped, "type"),
                        version(mapped),
                        new ConfigReader(config).flag(mapped.key("ordered"), true),
                        Channels.of(mapped, config),
                        AggregateIdAccessor.of(eventClass, required(mapped, "aggregate-id"), mapped.key("aggregate-id"))
                                .allowingZero(
                                        new ConfigReader(config).flag(mapped.key("allow-zero-id"), false),
                                        "set '" + mapped.key("allow-zero-id") + "=true'"),
                        new EventHeaders(eventClass),
                        new DueTimes(eventClass, mapped)));
    }

    static Class<?> load(MappedEvent mapped, ClassLoader loader) {
        Class<?> eventClass;
        try {
            eventClass = Class.forName(mapped.className(), false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new OutboxConfigurationException(
                    "The configuration maps the event class '" + mapped.className() + "' (" + mapped.key("aggregate")
                            + "), which the application cannot load. Write its binary name, such as com.acme.Shipped or"
                            + " com.acme.Outer$Shipped, and add its jar to the application.",
                    e);
        }
        if (eventClass.isAnnotationPresent(Outboxed.class)) {
            throw new OutboxConfigurationException(
                    "The event class " + eventClass.getName() + " is marked @Outboxed and" + " mapped by "
                            + mapped.key("aggregate") + ". Remove one of the two.");
        }
        if (eventClass == Object.class) {
            throw new OutboxConfigurationException(
                    "'" + mapped.key("aggregate") + "' maps every CDI event. Name the class of the events to publish.");
        }
        return eventClass;
    }

    private static String required(MappedEvent mapped, String attribute) {
        return mapped.value(attribute)
                .orElseThrow(() -> new OutboxConfigurationException("'" + mapped.key(attribute) + "' is not set; the"
                        + " mapping of an event class needs aggregate, aggregate-id and type."));
    }

    private static int version(MappedEvent mapped) {
        String text = mapped.value("version").orElse("1");
        try {
            int version = Integer.parseInt(text);
            if (version > 0) {
                return version;
            }
        } catch (NumberFormatException e) {
            // falls through to the one message that says what is allowed
        }
        throw new OutboxConfigurationException(
                "'" + mapped.key("version") + "' is '" + text + "'; it must be a whole number from 1.");
    }

    private static EventType checked(String origin, EventType type) {
        if (FiredClassCheck.isEntity(type.eventClass())) {
            throw new OutboxConfigurationException(
                    "The class " + type.eventClass().getName() + " is a JPA entity and an"
                            + " outbox event. Publish a record with only the fields that consumers need.");
        }
        try {
            type.about("id").build();
        } catch (OutboxMessageException e) {
            throw new OutboxConfigurationException(origin + " is invalid: " + e.getMessage(), e);
        }
        return type;
    }

    OutboxMessage message(Object event, PayloadSerializer serializer) {
        String id = idAccessor.idOf(event);
        if (id == null) {
            throw new OutboxMessageException(
                    "The aggregate id of an event of type " + type + " is null. Set it before firing the event;"
                            + " if the database generates it, call em.flush() after em.persist().");
        }
        OutboxMessage.Builder message = about(id).contentType(serializer.contentType());
        headers.addTo(message, event);
        dueTimes.addTo(message, event);
        byte[] payload = serialize(event, serializer);
        if (payload != null) {
            message.payload(payload);
        }
        if (serializer instanceof DescribedPayload described) {
            described.addHeaderTo(message);
        }
        Class<?> actual = event instanceof Enum<?> constant ? constant.getDeclaringClass() : event.getClass();
        Subtypes.headers(eventClass, actual).forEach(message::header);
        return message.build();
    }

    private OutboxMessage.Builder about(String id) {
        OutboxMessage.Builder message =
                OutboxMessage.about(aggregate, id).type(type).version(version).channel(channel);
        return ordered ? message : message.unordered();
    }

    private byte[] serialize(Object event, PayloadSerializer serializer) {
        if (FiredClassCheck.isEntity(event.getClass())) {
            throw new OutboxPayloadException("An event of type " + type + " is a JPA entity, "
                    + event.getClass().getName() + ". Publish a record with only the fields that consumers need.");
        }
        try {
            return serializer.serialize(event);
        } catch (OutboxException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            throw new OutboxPayloadException(
                    "An event of type " + type + " (" + event.getClass().getName() + ") cannot be serialised by "
                            + (serializer instanceof DescribedPayload described ? described.serializer() : serializer)
                                    .getClass()
                                    .getName()
                            + ": see the cause.",
                    e);
        }
    }
}
