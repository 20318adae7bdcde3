package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.StatusReporter;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.SmallHeapJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** A record that is compressed below the broker's limit, and exceeds the heap inside the client's poll. */
@Tag("full")
class HugeRecordIT {
    @Test
    void onlyItsPartitionStopsAndTheStatusNamesIt(@TempDir Path folder) throws Exception {
        try (KafkaBroker broker = KafkaBroker.builder().start()) {
            broker.createTopic("orders", 3);
            send(broker);

            try (SmallHeapJvm node = new SmallHeapJvm(folder, Receiver.class, broker.bootstrapServers())) {
                String output = node.awaitOutput("received 20", "orders-1 is blocked at offset 0");

                assertThat(output.substring(output.indexOf("status NOT_RECEIVING")))
                        .contains("-Xmx")
                        .doesNotContain("status RECEIVING", "received 21");
            }
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                var committed = admin.listConsumerGroupOffsets("billing")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(new TopicPartition("orders", 1));
                assertThat(committed == null ? 0 : committed.offset()).isZero();
            }
        }
    }

    @Test
    void recordsThatAreTooLargeOnlyTogetherAllArrive(@TempDir Path folder) throws Exception {
        try (KafkaBroker broker = KafkaBroker.builder().start()) {
            broker.createTopic("orders", 1);
            try (var producer = producer(broker)) {
                for (int i = 0; i < 200; i++) {
                    producer.send(new ProducerRecord<>("orders", new byte[3_000_000]))
                            .get();
                }
            }

            try (SmallHeapJvm node = new SmallHeapJvm(folder, Receiver.class, broker.bootstrapServers())) {
                assertThat(node.awaitOutput("received 200", "status RECEIVING")).doesNotContain("is blocked at");
            }
        }
    }

    @Test
    void theRecordsBeforeItArriveAndItsOwnOffsetIsNamed(@TempDir Path folder) throws Exception {
        try (KafkaBroker broker = KafkaBroker.builder().start()) {
            broker.createTopic("orders", 1);
            try (var producer = producer(broker)) {
                for (int i = 0; i <= 20; i++) {
                    producer.send(new ProducerRecord<>("orders", new byte[i < 20 ? 1 : 60_000_000]))
                            .get();
                }
            }

            try (SmallHeapJvm node = new SmallHeapJvm(folder, Receiver.class, broker.bootstrapServers())) {
                assertThat(node.awaitOutput("received 20", "orders-0 is blocked at offset 20"))
                        .doesNotContain("at offset 0");
            }
        }
    }

    /** The huge record, and then ten sound ones for each partition. */
    private static void send(KafkaBroker broker) throws Exception {
        try (var producer = producer(broker)) {
            producer.send(new ProducerRecord<>("orders", 1, null, new byte[60_000_000]))
                    .get();
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>("orders", i % 3, null, new byte[1]))
                        .get();
            }
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(KafkaBroker broker) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "compression.type",
                "gzip",
                "max.request.size",
                100_000_000,
                "buffer.memory",
                100_000_000);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    public static final class Receiver implements Subscriber<Message<Object>> {
        private final AtomicInteger received = new AtomicInteger();

        public static void main(String[] arguments) throws InterruptedException {
            Config config = new SmallRyeConfigBuilder()
                    .withDefaultValues(
                            Map.of("channel-name", "orders", "group.id", "billing", "auto.offset.reset", "earliest"))
                    .build();
            StatusReporter reporter = new IncomingChannels().register("orders");
            KafkaReceiver.start(
                    new ReceiverSettings(config, arguments[0]),
                    new Receiver(),
                    reporter,
                    ClassLoader.getSystemClassLoader());
            SmallHeapJvm.printChanges(() -> {
                IncomingStatus status = reporter.current();
                return "status " + status.state() + ": " + status.detail();
            });
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Message<Object> message) {
            message.ack();
            System.out.println("received " + received.incrementAndGet());
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onComplete() {}
    }
}
