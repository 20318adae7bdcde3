package org.eeoutbox.lab.brokers;

import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.BrokerProcess;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.Ports;

/** Kafka, whose connectors the applications configure themselves. */
final class Kafka implements Broker {

    private final int partitions;
    private final KafkaBroker process;

    Kafka(BrokerOptions options) {
        partitions = options.partitions();
        KafkaBroker.Builder builder =
                KafkaBroker.builder().directory(options.directory().resolve("kafka"));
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
    public BrokerProcess process() {
        return process;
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
        return new KafkaReader(new KafkaTopic(process.bootstrapServers(), topics));
    }
}
