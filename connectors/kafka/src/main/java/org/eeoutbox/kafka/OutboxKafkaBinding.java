package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.KnownAttributes;

/** Validates the channels of {@link OutboxKafkaConnector}: by the rules for all Kafka connectors, and for pipelining. */
public final class OutboxKafkaBinding implements BrokerBinding {

    /** For the service loader. */
    public OutboxKafkaBinding() {}

    @Override
    public String name() {
        return "Kafka";
    }

    @Override
    public boolean supports(String connector) {
        return OutboxKafkaConnector.NAME.equals(connector);
    }

    @Override
    public Map<String, String> channelDefaults(ChannelAttributes channel) {
        return common().channelDefaults(channel);
    }

    @Override
    public Optional<KnownAttributes> knownAttributes(String connector, Map<String, String> configured) {
        return common().knownAttributes(connector, configured).map(ofClient -> {
            Set<String> incoming = new HashSet<>(ofClient.incoming());
            incoming.addAll(ReceiverSettings.attributes(configured));
            return new KnownAttributes(ofClient.outgoing(), incoming, ofClient.complete());
        });
    }

    @Override
    public BoundChannel bind(ChannelAttributes channel) {
        BoundChannel records = common().bind(channel);
        for (String attribute : List.of("kafka-configuration", "wildfly.elytron.ssl.context")) {
            channel.check(
                    attribute,
                    channel.value(attribute).isEmpty(),
                    "unset: only smallrye-kafka reads it, so set the producer's properties on the channel");
        }
        // The producer would report this only at the first send.
        long minTimeout = channel.number("request.timeout.ms").orElse(30_000L)
                + channel.number("linger.ms").orElse(0L);
        channel.check(
                "delivery.timeout.ms",
                records.deliveryTimeout().toMillis() >= minTimeout,
                "at least 'request.timeout.ms' plus 'linger.ms' (" + minTimeout + ")");
        if (channel.number(ProducerSettings.REQUESTS).orElse(1L) != 1) {
            channel.warn(ProducerSettings.REQUESTS, "ignored: this connector needs 1 to keep order; remove it.");
        }
        Duration timeout = records.deliveryTimeout()
                .plusMillis(channel.number("max.block.ms").orElse(60_000L))
                .plus(KafkaPublisher.CHECK_INTERVAL);
        Optional<String> serializer =
                channel.value(ValueSerializer.ATTRIBUTE).filter(name -> !name.endsWith(".ByteArraySerializer"));
        if (serializer.isPresent()) {
            ValueSerializer.serializerClass(serializer.get(), channel.channel());
            timeout = timeout.plus(SerializingStage.MAX_DELAY);
        }
        return new OutboxKafkaChannel(records, timeout, partitionsByKey(channel));
    }

    /** The relay's binding for any Kafka connector. It ranks below those that applications add. */
    private static BrokerBinding common() {
        return ServiceLoader.load(BrokerBinding.class, ApplicationLoader.of(OutboxKafkaBinding.class)).stream()
                .map(ServiceLoader.Provider::get)
                .filter(binding -> binding.supports("kafka") && binding.name().equals("Kafka"))
                .min(Comparator.comparingInt(BrokerBinding::priority))
                .orElseThrow(() -> new OutboxConfigurationException(OutboxKafkaConnector.NAME
                        + " needs org.eeoutbox:outbox-ejb-relay; add it to the application."));
    }

    private static boolean partitionsByKey(ChannelAttributes channel) {
        List<String> plugins = Stream.of("partitioner.class", "interceptor.classes")
                .filter(attribute -> channel.value(attribute).isPresent())
                .toList();
        plugins.forEach(attribute -> channel.warn(
                attribute, "set: it could spread an aggregate over partitions, so events are not pipelined."));
        return plugins.isEmpty();
    }
}
