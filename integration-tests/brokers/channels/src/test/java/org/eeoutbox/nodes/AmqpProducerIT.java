package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.amqp.AmqpClient;
import io.vertx.amqp.AmqpClientOptions;
import io.vertx.amqp.AmqpMessage;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event reaches Artemis by AMQP, in the CloudEvents binding's native types. */
@Tag("smoke")
class AmqpProducerIT {
    private static final String KEYS = "k1:AAECAwQFBgcICQoLDA0ODw==";
    private static final Instant TIME = Instant.parse("2027-01-05T10:15:30.123Z");

    @OneInstance
    public static class Texts {
        final List<String> received = new CopyOnWriteArrayList<>();

        @Incoming("steps")
        public void on(String text, EventMetadata event) {
            received.add(text + " " + event.attribute("time").orElseThrow());
        }
    }

    @SuppressWarnings("JavaUtilDate") // AMQP's clients have it for a timestamp.
    @ParameterizedTest
    @ValueSource(strings = {"outbox-jms", "smallrye-amqp"})
    void itIsDecryptedAndHasItsTime(String connector) {
        try (ArtemisBroker broker = new ArtemisBroker()) {
            broker.createQueue("steps");
            Map<String, String> settings = new HashMap<>(Map.of("outbox.relay", "off", AesGcmProtector.KEYS_KEY, KEYS));
            (connector.equals("outbox-jms")
                            ? Map.of(
                                    "initial-context-factory",
                                            "org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory",
                                    "provider-url", broker.url(),
                                    "destination", "steps")
                            : Map.of(
                                    "host",
                                    "127.0.0.1",
                                    "port",
                                    Integer.toString(broker.port()),
                                    "tracing-enabled",
                                    "false"))
                    .forEach((key, value) -> settings.put("mp.messaging.incoming.steps." + key, value));
            settings.put("mp.messaging.incoming.steps.connector", connector);
            String json = new Node.Step("a", 1).json();
            // Artemis cannot convert a timestamp property for a JMS consumer.
            send(broker, json, connector.equals("outbox-jms") ? TIME.toString() : Date.from(TIME));
            send(broker, json, "yesterday");

            Pause.createTables();
            try (Node node = new Node(true, settings, (any, step) -> {}, Texts.class)) {
                List<String> received = node.bean(Texts.class).received;
                await().atMost(Duration.ofMinutes(1)).until(() -> received.size() == 2);

                assertThat(received).containsExactly(json + " " + TIME, json + " yesterday");
            }
        }
    }

    private static void send(ArtemisBroker broker, String json, Object time) {
        AesGcmProtector keys = AesGcmProtector.withKeys(KEYS);
        AmqpMessage message = AmqpMessage.create()
                .durable(true)
                .contentType(keys.contentType())
                .withBufferAsBody(Buffer.buffer(keys.protect(json.getBytes(UTF_8))))
                .build();
        message.unwrap()
                .setApplicationProperties(new ApplicationProperties(Map.of(
                        "cloudEvents_specversion", "1.0",
                        "cloudEvents_id", UUID.randomUUID().toString(),
                        "cloudEvents_source", "/shop",
                        "cloudEvents_type", "step",
                        "cloudEvents_subject", "a",
                        "cloudEvents_time", time)));
        AmqpClient client =
                AmqpClient.create(new AmqpClientOptions().setHost("127.0.0.1").setPort(broker.port()));
        try {
            client.connect()
                    .compose(connection -> connection.createSender("steps"))
                    .compose(sender -> sender.sendWithAck(message))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } finally {
            client.close().toCompletionStage().toCompletableFuture().join();
        }
    }
}
