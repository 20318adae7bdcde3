package org.eeoutbox.jpa.inbox;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.jpa.inbox.transport.Carriers;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;
import org.eeoutbox.jpa.inbox.transport.KafkaReader;
import org.eeoutbox.jpa.inbox.transport.StructuredEvent;
import org.eeoutbox.jpa.inbox.transport.TransportMetadata;

/**
 * A message of Reactive Messaging. Only this class names its types, which an application without messaging lacks.
 *
 * @param message as the connector gave it
 */
record IncomingMessage(Message<?> message) {

    private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

    /** Kafka's {@code ConsumerRecord} by the loader of an application's module. */
    private static final Map<ClassLoader, Optional<Class<?>>> RECORDS = new ConcurrentHashMap<>();

    /** What the methods that lead to the connector give instead; those with metadata are SmallRye's own. */
    private static Object intercepted(String method, Object[] arguments, Consumer<Throwable> onNack) {
        Function<Throwable, CompletionStage<Void>> nack = reason -> {
            onNack.accept(reason);
            return DONE;
        };
        return switch (method) {
            case "ack" -> DONE;
            case "nack" -> nack.apply((Throwable) arguments[0]);
            case "getAck" -> (Supplier<CompletionStage<Void>>) () -> DONE;
            case "getNack" -> nack;
            case "getAckWithMetadata" -> (Function<Object, CompletionStage<Void>>) metadata -> DONE;
            case "getNackWithMetadata" ->
                (BiFunction<Throwable, Object, CompletionStage<Void>>) (reason, metadata) -> nack.apply(reason);
            default -> null;
        };
    }

    static IncomingMessage of(Object message) {
        return new IncomingMessage((Message<?>) message);
    }

    /**
     * What the metadata (SmallRye), the payload, or what the connector wraps (Open Liberty) says of the event.
     *
     * @param application sees the classes that a connector of the application uses
     */
    Carriers carriers(ClassLoader application) {
        if (message instanceof Envelope.Carrier own) {
            return new Carriers(Stream.of(message.getPayload(), own.envelope().metadata()), message.getPayload());
        }
        List<Object> parts = new ArrayList<>();
        metadata().forEach(parts::add);
        boolean hasMetadata = parts.stream().anyMatch(part -> EventAttributes.isAuthoritative(part.getClass()));
        parts.add(message.getPayload());
        if (!hasMetadata) {
            ofOwnConnector().or(() -> wrapped(application)).ifPresent(parts::add);
        }
        return new Carriers(parts.stream(), message.getPayload());
    }

    Envelope envelope(ClassLoader application) {
        if (message instanceof Envelope.Carrier own) {
            Envelope event = own.envelope();
            if (!StructuredEvent.isContentType(TransportMetadata.contentType(event.metadata()))) {
                return new Envelope(event.metadata(), TransportMetadata.bytes(event.payload()));
            }
        }
        return carriers(application).envelope(message.getPayload());
    }

    /** The specification's own message has none. */
    private Iterable<?> metadata() {
        return Reflection.publicMethod(Message.class, "getMetadata").isPresent()
                        && Reflection.tryCall(message, "getMetadata") instanceof Iterable<?> metadata
                ? metadata
                : List.of();
    }

    /** A connector that uses only the specification's API has no other way to pass headers. */
    private Optional<Object> ofOwnConnector() {
        try {
            return Optional.ofNullable(message.unwrap(EventMetadata.class));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Optional<Object> wrapped(ClassLoader application) {
        try {
            return RECORDS.computeIfAbsent(application, loader -> Types.find(KafkaReader.RECORD, loader))
                    .map(message::unwrap);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The same message with the payload of binary mode. An ack does nothing, and a nack goes to the caller. */
    Object withoutAcknowledgment(Carriers carriers, Type declared, Consumer<Throwable> nack) {
        Object payload = carriers.toBinary(message.getPayload(), Carriers.payloadType(declared));
        Class<?>[] interfaces = EventClasses.hierarchy(message.getClass()).stream()
                .filter(type -> type.isInterface() && Modifier.isPublic(type.getModifiers()))
                .toArray(Class<?>[]::new);
        InvocationHandler handler = (proxy, method, arguments) -> {
            Object silent = intercepted(method.getName(), arguments, nack);
            if (silent != null) {
                return silent;
            }
            if (method.isDefault() && method.getName().matches("with[A-Z].*|addMetadata")) {
                // A copy must not get the connector's own ack and nack.
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return method.getName().equals("getPayload") ? payload : Reflection.forward(method, message, arguments);
        };
        return Proxy.newProxyInstance(message.getClass().getClassLoader(), interfaces, handler);
    }

    CompletionStage<Void> acknowledge() {
        return message.ack();
    }

    CompletionStage<Void> reject(Throwable reason) {
        return message.nack(reason);
    }
}
