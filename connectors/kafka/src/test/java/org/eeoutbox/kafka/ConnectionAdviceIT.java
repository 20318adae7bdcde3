package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.kafka.ScriptedBatch.eventually;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.SendBatch;
import org.eeoutbox.internal.support.ReceiveLoop;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Channels that cannot connect name the cause, and work once their advice has been followed. */
@NullMarked
class ConnectionAdviceIT {

    private static final String ACK = "ack";
    private static final String SHARED_LOGIN = "outbox.kafka.shared-login";

    private final List<Channel> channels = new ArrayList<>();
    private final List<String> systemProperties = new ArrayList<>();

    /** A consumer reports a problem after 15 seconds, so all cases wait together, and share one restart of the broker. */
    @Test
    void theAdvisedSettingsLetEachChannelPublishAndReceive() throws IOException {
        int outside = Ports.choose(0);
        try (Socket closed = closedPort();
                KafkaBroker broker = KafkaBroker.builder()
                        .partitions(1)
                        .listener("OUTSIDE", outside, closed.getLocalPort())
                        .config("offsets.topic.replication.factor", "3")
                        .start()) {
            try {
                verify(broker, outside, closed.getLocalPort());
            } finally {
                systemProperties.forEach(System::clearProperty);
                channels.forEach(Channel::close);
            }
        }
    }

    private void verify(KafkaBroker broker, int outside, int closedPort) throws IOException {
        String unreachable = "127.0.0.1:" + closedPort;
        if (System.getProperty("outbox.tests.kafka-client") != null) {
            // kafka-clients 3.9 asks the bootstrap server only once, so it never learns the leader of a topic that
            // Kafka then creates.
            broker.createTopic("misdirected", 1);
        }
        Channel misdirected = new Channel("misdirected", "127.0.0.1:" + outside);
        Channel down = new Channel("down", unreachable);
        Channel uncoordinated = new Channel("uncoordinated", broker.bootstrapServers());
        set(SHARED_LOGIN, "true");
        set("kafka.bootstrap.servers", broker.bootstrapServers());
        set("kafka.security.protocol", "SSL");
        Channel tls = new Channel("tls", broker.bootstrapServers());
        set("kafka.security.protocol", "SASL_PLAINTEXT");
        Channel withoutJaas = new Channel("without-jaas", broker.bootstrapServers());
        set("kafka.sasl.mechanism", "PLAIN");
        set(
                "kafka.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\";");
        Channel sasl = new Channel("sasl", broker.bootstrapServers());

        for (Channel each : List.of(misdirected, tls, withoutJaas, sasl)) {
            String advice = each.equals(misdirected) ? "advertises " + unreachable : SHARED_LOGIN + "=false";
            eventually().untilAsserted(() -> assertThat(each.send()).contains(advice));
        }
        assertThat(down.send()).contains(unreachable).doesNotContain("advertises", SHARED_LOGIN);
        for (Channel each : List.of(tls, withoutJaas, sasl)) {
            each.awaitStatus(SHARED_LOGIN + "=false");
            each.close();
        }
        assertThat(misdirected.awaitStatus("advertises " + unreachable))
                .contains("'advertised.listeners'")
                .doesNotContain("bootstrap.servers");
        assertThat(down.awaitStatus("No broker answers")).doesNotContain("advertises", SHARED_LOGIN);
        down.close();
        assertThat(uncoordinated.awaitStatus("has no coordinator"))
                .contains("offsets.topic.replication.factor=1")
                .doesNotContain("bootstrap.servers");

        misdirected.close();
        broker.stop();
        Path file = broker.log().resolveSibling("server.properties");
        Files.writeString(
                file,
                Files.readString(file).replace(":" + closedPort, ":" + outside)
                        + "offsets.topic.replication.factor=1\n");
        broker.start();
        set(SHARED_LOGIN, "false");

        for (Channel each : List.of(
                uncoordinated,
                new Channel("misdirected", "127.0.0.1:" + outside),
                new Channel("sasl", broker.bootstrapServers()))) {
            eventually().untilAsserted(() -> assertThat(each.send()).isEqualTo(ACK));
            assertThat(each.received).succeedsWithin(Duration.ofMinutes(2));
            each.awaitStatus("consumes 1 partition");
        }
    }

    /** Bound without listening, so that it refuses connections and no other process can take it. */
    private static Socket closedPort() throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket;
    }

    private void set(String key, String value) {
        systemProperties.add(key);
        System.setProperty(key, value);
    }

    /** An outgoing and an incoming channel on a topic of their own, with the system properties as the application's keys. */
    private final class Channel implements Subscriber<Message<Object>> {

        private final CompletableFuture<Boolean> received = new CompletableFuture<>();
        private final String topic;
        private final KafkaPublisher publisher;
        private final ReceiveLoop<?> receiver;

        Channel(String name, String servers) {
            topic = name;
            Map<String, String> producer = Map.of(
                    "bootstrap.servers", servers,
                    "max.block.ms", "2000",
                    "request.timeout.ms", "2000",
                    "delivery.timeout.ms", "2500");
            publisher =
                    new KafkaPublisher(ProducerSettings.of(attributes(name, MessagingKeys.channel(name), producer)));
            Map<String, String> consumer = Map.of("group.id", name, "auto.offset.reset", "earliest");
            receiver = KafkaReceiver.start(
                    new ReceiverSettings(attributes(name, MessagingKeys.incoming(name), consumer), servers),
                    this,
                    new IncomingChannels().register(name),
                    ClassLoader.getSystemClassLoader());
            channels.add(this);
        }

        private Config attributes(String name, String prefix, Map<String, String> defaults) {
            set(prefix + "connector", "outbox-kafka");
            Config application = new SmallRyeConfigBuilder().addSystemSources().build();
            Map<String, String> values =
                    new HashMap<>(new ChannelProperties(application, prefix, defaults).attributes());
            values.put("channel-name", name);
            return new SmallRyeConfigBuilder().withDefaultValues(values).build();
        }

        /** Returns "ack", or the error. */
        String send() {
            CompletableFuture<String> outcome = new CompletableFuture<>();
            publisher.publish(new SendBatch() {
                @Override
                public List<?> messages() {
                    return List.of(new ProducerRecord<>(topic, "42", new byte[] {'1'}));
                }

                @Override
                public void ack(int index) {
                    outcome.complete(ACK);
                }

                @Override
                public void nack(int index, Throwable cause) {
                    outcome.complete(cause.toString());
                }
            });
            return outcome.orTimeout(2, TimeUnit.MINUTES).join();
        }

        String awaitStatus(String part) {
            return eventually().until(() -> receiver.status().current().detail(), detail -> detail.contains(part));
        }

        void close() {
            publisher.close();
            receiver.stopAndWait(Duration.ofSeconds(20));
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Message<Object> message) {
            message.ack();
            received.complete(true);
        }

        @Override
        public void onError(Throwable failure) {
            received.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {}
    }
}
