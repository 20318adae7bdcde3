package org.eeoutbox.jpa.capture;

import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.FiredClasses;
import org.jspecify.annotations.NullMarked;

/** The event classes that an application fires, consumes or maps, as opposed to the rest of a shared jar. Thread-safe. */
@NullMarked
final class UsedClasses {

    record Parameter(Class<?> type, List<String> channels) {

        /** A supertype may be that of all services' events, so it counts only on the event's own channel. */
        boolean takes(EventType event) {
            return event.eventClass().isAssignableFrom(type)
                    || (type.isAssignableFrom(event.eventClass()) && channels.contains(event.channel()));
        }
    }

    /** The class as which a consumer reads a channel's payloads, through a parameter without {@link ConsumedEvent}. */
    record PayloadClass(Class<?> type, String channel, Class<?> consumer) {}

    final FiredClasses fired = new FiredClasses();
    final GenericEvents generic = new GenericEvents();
    final QualifiedConsumers qualified = new QualifiedConsumers();
    final Set<PayloadClass> payloadClasses = ConcurrentHashMap.newKeySet();

    private final Set<Parameter> consumed = ConcurrentHashMap.newKeySet();

    void add(AnnotatedType<?> type) {
        if (ApplicationLoader.isOfAnother(UsedClasses.class, type.getJavaClass().getClassLoader())) {
            return;
        }
        fired.add(type);
        qualified.addInjections(type);
        generic.addInjections(type);
        for (AnnotatedMethod<?> annotated : type.getMethods()) {
            Method method = annotated.getJavaMember();
            if (!method.isBridge() && Stream.of(method.getAnnotations()).anyMatch(ConsumerSignature::isIncoming)) {
                ConsumerSignature consumer = new ConsumerSignature(type.getJavaClass(), List.of(method));
                Stream.of(method.getGenericParameterTypes())
                        .forEach(each -> addParameter(consumer.resolve(each), consumer.channels()));
                addPayloadClasses(consumer);
            }
        }
    }

    private void addPayloadClasses(ConsumerSignature consumer) {
        for (var parameter : consumer.method().getParameters()) {
            Type type = consumer.resolve(parameter.getParameterizedType());
            if (type instanceof ParameterizedType message
                    && message.getRawType()
                            .getTypeName()
                            .equals("org.eclipse.microprofile.reactive.messaging.Message")) {
                type = consumer.resolve(message.getActualTypeArguments()[0]);
            }
            if (type instanceof ParameterizedType withArguments
                    && !parameter.isAnnotationPresent(ConsumedEvent.class)) {
                generic.addConsumer(consumer, withArguments);
                type = withArguments.getRawType();
            }
            if (type instanceof Class<?> plain && !parameter.isAnnotationPresent(ConsumedEvent.class)) {
                consumer.channels()
                        .forEach(channel -> payloadClasses.add(new PayloadClass(plain, channel, consumer.beanClass())));
                qualified.addConsumer(
                        consumer.beanClass().getName() + "." + consumer.method().getName(),
                        new Parameter(plain, consumer.channels()),
                        parameter.getAnnotations());
            }
        }
    }

    private void addParameter(Type type, List<String> channels) {
        if (type instanceof Class<?> plain) {
            consumed.add(new Parameter(plain, channels));
        } else if (type instanceof ParameterizedType container) {
            addParameter(container.getRawType(), channels);
            Stream.of(container.getActualTypeArguments()).forEach(each -> addParameter(each, channels));
        }
    }

    boolean contains(EventType event, Config config) {
        return fires(event, config) || consumed.stream().anyMatch(each -> each.takes(event));
    }

    boolean fires(EventType event, Config config) {
        boolean mapped = !event.eventClass().isAnnotationPresent(Outboxed.class);
        return mapped || fired.contains(event.eventClass(), config);
    }

    /** Describes an {@code Event} of a supertype that could fire an otherwise unused class. */
    Optional<String> supertypeOf(EventType event, Config config) {
        if (ApplicationLoader.isOfAnother(UsedClasses.class, event.eventClass().getClassLoader())) {
            return Optional.empty();
        }
        return fired.supertypeOf(event.eventClass(), config);
    }

    /** Whether a consumer reads a channel, or takes one of its classes from a channel with another name. */
    boolean consumes(String channel, List<EventType> all) {
        return consumed.stream()
                .anyMatch(each -> each.channels().contains(channel)
                        || all.stream().anyMatch(event -> event.channel().equals(channel) && each.takes(event)));
    }
}
