package org.eeoutbox.rabbitmq;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Wires the connector as Reactive Messaging does. Attributes are given as {@code name=value}. */
final class Wiring implements AutoCloseable {

    private final RabbitConnector connector = new RabbitConnector();
    private final String uri;

    Wiring(String uri) {
        this.uri = uri;
    }

    static Publication event(String routingKey, byte[] payload, String... headers) {
        OutboxMessage.Builder message = OutboxMessage.about("order", "1")
                .type("order.placed")
                .channel("orders")
                .header("region", "é 漢")
                .header("ce-id", "shadow");
        Stream.of(headers).forEach(name -> message.header(name, "x"));
        Optional.ofNullable(payload).ifPresent(message::payload);
        return new Publication(
                new OutboxEvent(
                        UUID.randomUUID(),
                        message.build(),
                        OptionalLong.of(1),
                        OptionalLong.of(0),
                        Instant.now(),
                        0,
                        1),
                new CloudEventAttributes("/shop"),
                routingKey);
    }

    /** Sends a payload. The result is "ack", or the nack's class of failure and its message. */
    Function<Object, CompletableFuture<String>> outgoing(String channel, String... attributes) {
        @SuppressWarnings("unchecked")
        Subscriber<Message<?>> subscriber = (Subscriber<Message<?>>)
                connector.getSubscriberBuilder(config(channel, attributes)).build();
        subscriber.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {}

            @Override
            public void cancel() {
                throw new AssertionError("The connector must never cancel");
            }
        });
        return payload -> {
            CompletableFuture<String> result = new CompletableFuture<>();
            Function<String, CompletionStage<Void>> finish = outcome -> {
                result.complete(outcome);
                return CompletableFuture.completedFuture(null);
            };
            subscriber.onNext(Message.of(
                    payload,
                    () -> finish.apply("ack"),
                    cause -> finish.apply((cause instanceof RabbitPublishException nack ? nack.trouble() + " " : "")
                            + cause.getMessage())));
            return result.orTimeout(2, TimeUnit.MINUTES);
        };
    }

    PublisherBuilder<? extends Message<?>> incoming(String channel, String... attributes) {
        return connector.getPublisherBuilder(config(channel, attributes));
    }

    IncomingStatus status(String channel) {
        return connector.incomingChannels().status(channel);
    }

    Config config(String channel, String... attributes) {
        Map<String, String> values = new HashMap<>(Map.of("channel-name", channel, "uri", uri));
        Stream.of(attributes).map(each -> each.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        return new SmallRyeConfigBuilder().withDefaultValues(values).build();
    }

    @Override
    public void close() {
        connector.close();
    }
}
