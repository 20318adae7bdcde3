package org.eeoutbox.brokers;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;

/** Kafka, whose connectors the applications configure themselves. */
final class Kafka implements Broker {

    private final int port = Ports.choose(0);
    private final int partitions;
    private final KafkaBroker process;

    Kafka(BrokerOptions options) {
        partitions = options.partitions();
        KafkaBroker.Builder builder =
                KafkaBroker.builder().port(port).directory(options.directory().resolve("kafka"));
        if (options.limitSize()) {
            builder.config("message.max.bytes", Integer.toString(BrokerOptions.MAX_MESSAGE_BYTES));
        }
        for (BrokerOptions.ProxyStarter proxy : options.proxies()) {
            int listener = Ports.choose(0);
            builder.listener("PROXY" + listener, listener, proxy.start(listener));
        }
        process = builder.start();
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public void create(Channels channels) {
        channels.outgoing().forEach(topic -> process.createTopic(topic, partitions));
    }

    @Override
    public Map<String, String> properties(Channels channels, int clientPort) {
        return Map.of("kafka.bootstrap.servers", "127.0.0.1:" + clientPort);
    }

    @Override
    public MessageReader reader(List<String> topics) {
        return new KafkaReader(
                process.bootstrapServers(),
                topics.stream()
                        .flatMap(topic -> IntStream.range(0, partitions).mapToObj(i -> new TopicPartition(topic, i)))
                        .toList());
    }

    @Override
    public void stop() {
        process.stop();
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void start() {
        process.start();
    }

    @Override
    public void close() {
        process.close();
    }
}
