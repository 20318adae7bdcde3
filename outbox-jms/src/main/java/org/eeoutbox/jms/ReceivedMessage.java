package org.eeoutbox.jms;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.Nullable;

/** A copy of a JMS message that other threads can read. The inbox unwraps it as {@link EventMetadata}. */
final class ReceivedMessage implements Message<Object>, EventMetadata {

    /** Fails in the consumer like any unreadable payload. An ObjectMessage is never deserialized. */
    private record NeitherBytesNorText() {}

    private final Map<String, String> properties = new HashMap<>();
    private final @Nullable Object payload;
    private final Consumer<Boolean> acked;

    ReceivedMessage(jakarta.jms.Message message, Consumer<Boolean> acked) throws JMSException {
        this.payload = body(message);
        this.acked = acked;
        Enumeration<?> names = message.getPropertyNames();
        for (Object name : Collections.list(names)) {
            Optional.ofNullable(message.getObjectProperty(name.toString()))
                    .ifPresent(value -> properties.put(name.toString(), value.toString()));
        }
    }

    private static @Nullable Object body(jakarta.jms.Message message) throws JMSException {
        if (message instanceof BytesMessage bytes) {
            byte[] body = new byte[Math.toIntExact(bytes.getBodyLength())];
            bytes.readBytes(body);
            return body;
        }
        if (message instanceof TextMessage text) {
            return text.getText();
        }
        boolean hasBody =
                message instanceof ObjectMessage || message instanceof MapMessage || message instanceof StreamMessage;
        return hasBody ? new NeitherBytesNorText() : null;
    }

    @Override
    public @Nullable Object getPayload() {
        return payload;
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return () -> respond(true);
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return reason -> respond(false);
    }

    /** The other prefixes are those of events that reached the broker over AMQP. */
    @Override
    public Optional<String> attribute(String name) {
        return Stream.of(PropertyNames.ofAttribute(""), "cloudEvents:", "cloudEvents_")
                .filter(prefix -> properties.containsKey(prefix + "id"))
                .findFirst()
                .map(prefix -> properties.get(prefix + name));
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(properties.getOrDefault(PropertyNames.ofHeader(name), properties.get(name)));
    }

    private CompletionStage<Void> respond(boolean outcome) {
        acked.accept(outcome);
        return CompletableFuture.completedFuture(null);
    }
}
