package org.eeoutbox.relay.kafka;

import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.connector.TcpProbe;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.spi.broker.ConnectorControl;
import org.eeoutbox.spi.broker.DestinationTemplate;

/**
 * Makes Kafka records in the binary mode of the CloudEvents Kafka binding: the payload as it is, the attributes as
 * headers {@code ce_*} in UTF-8, the media type as {@code content-type}. A tombstone has no body and so no media type.
 * The key is the aggregate's id, so that its events share a partition.
 *
 * <p>If the broker rejects a record's timestamp, by default because the node's clock is more than an hour ahead, the channel logs
 * OUTBOX-223 and uses the broker's time until a restart. SmallRye first retries for up to {@code delivery.timeout.ms}.
 */
final class KafkaChannel implements BoundChannel {

    private final DestinationTemplate topic;
    private final String servers;
    private final Duration deliveryTimeout;
    private final Optional<ConnectorControl> control;
    private final BrokerClock clock = new BrokerClock(System::nanoTime);
    private final RepeatedHeaders encoded = new RepeatedHeaders();

    KafkaChannel(ChannelAttributes channel, DestinationTemplate topic, String servers) {
        this.topic = topic;
        this.servers = servers;
        this.deliveryTimeout =
                Duration.ofMillis(channel.number("delivery.timeout.ms").orElse(120_000L));
        this.control = channel.connector().matches("(smallrye-)?kafka")
                ? Optional.of(new SmallRyeProducers(channel))
                : Optional.empty();
    }

    @Override
    public ProducerRecord<String, byte[]> message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        OutboxMessage message = event.message();
        byte[] payload = SharedPayload.of(message);
        ProducerRecord<String, byte[]> kafkaRecord =
                new ProducerRecord<>(destination(event), null, clock.timestamp(), message.aggregateId(), payload);
        Headers headers = kafkaRecord.headers();
        cloudEvent.forEach(event, (name, value) -> headers.add(encoded.attribute(name, value)));
        if (payload != null) {
            headers.add(encoded.contentType(message.contentType()));
        }
        message.headers().forEach((name, value) -> headers.add(RepeatedHeaders.header(name, value)));
        return kafkaRecord;
    }

    @Override
    public Duration deliveryTimeout() {
        return deliveryTimeout;
    }

    @Override
    public Optional<Trouble> classify(Throwable failure) {
        return topic.isConstant() ? KafkaFailures.classify(failure) : KafkaFailures.classifyPerTopic(failure);
    }

    @Override
    public boolean onNack(Throwable failure) {
        if (clock.adjust(failure)) {
            RelayLog.CLOCK_SKEW.log(topic, failure.getMessage());
        }
        return KafkaFailures.mayBreakNewProducer(failure)
                && !classify(failure).equals(Optional.of(Trouble.DESTINATION));
    }

    @Override
    public boolean probe() {
        return TcpProbe.mayBeReachable(servers);
    }

    @Override
    public Optional<ConnectorControl> control() {
        return control;
    }

    @Override
    public Optional<DestinationTemplate> template() {
        return Optional.of(topic);
    }

    @Override
    public String system() {
        return "kafka";
    }

    @Override
    public String destination(OutboxEvent event) {
        return topic.resolve(event);
    }

    /** How long this version of Kafka's client waits for more: not at all before version 4, and 5 ms from there on. */
    static long defaultLingerMs() {
        return (Long) ClientDefinitions.producer().defaultValues().getOrDefault(ProducerConfig.LINGER_MS_CONFIG, 0L);
    }
}
