package org.eeoutbox.relay.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client with KAFKA-19012 must not share pooled buffers between topics. */
class OldClientTest {

    private static final Map<String, String> TEMPLATE = Map.of("destination-template", "events.{aggregateType}");

    @ParameterizedTest
    @CsvSource({
        "3.9.1, smallrye-kafka, 0",
        "3.7.12, smallrye-kafka, 0",
        "3.9.1.redhat-00004, smallrye-kafka, 0",
        "4.0.1, liberty-kafka, 0",
        "4.1.1, liberty-kafka, 0",
        "3.9.1, outbox-kafka, 131072",
        "3.9.2, smallrye-kafka, 131072",
        "3.9.10, smallrye-kafka, 131072",
        "4.1.2, smallrye-kafka, 131072",
        "4.2.0, smallrye-kafka, 131072",
        "'', smallrye-kafka, 131072"
    })
    void aTemplateIsNotBatchedWhereRecordsCouldReachTheWrongTopic(String version, String connector, String expected) {
        assertThat(bind(version, connector, TEMPLATE)).containsEntry("batch.size", expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"smallrye-kafka", "liberty-kafka", "outbox-kafka"})
    void aChannelWithOneTopicKeepsItsBatches(String connector) {
        assertThat(bind("3.9.1", connector, Map.of("topic", "orders", "batch.size", "16384")))
                .containsEntry("batch.size", "16384");
    }

    @Test
    void aTemplateWithItsOwnBatchSizeFailsTheStart() {
        Map<String, String> attributes = new HashMap<>(TEMPLATE);
        attributes.put("batch.size", "16384");

        assertThatThrownBy(() -> bind("3.9.1", "smallrye-kafka", attributes))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll("batch.size", "kafka-clients 3.9.1", "wrong topic", "outbox-kafka");
    }

    @Test
    void theVersionIsReadFromTheClient() {
        assertThat(ClientVersion.loaded().text()).matches("\\d+\\.\\d+\\.\\d+");
    }

    /** Returns the attributes that the connector gets. */
    private static Map<String, String> bind(String version, String connector, Map<String, String> configured) {
        KafkaBinding binding = new KafkaBinding(() -> new ClientVersion(version));
        Map<String, String> completed = new HashMap<>(binding.channelDefaults(new Channel(connector, configured)));
        completed.putAll(configured);
        binding.bind(new Channel(connector, completed));
        return completed;
    }

    private record Channel(String connector, Map<String, String> values) implements ChannelAttributes {

        @Override
        public String channel() {
            return "orders";
        }

        @Override
        public Optional<String> value(String attribute) {
            return Optional.ofNullable(values.get(attribute));
        }

        @Override
        public Optional<String> global(String key) {
            return Optional.empty();
        }

        @Override
        public ChannelAttributes withMap(String identifier) {
            return this;
        }

        @Override
        public String describe(String attribute) {
            return attribute;
        }

        @Override
        public int maxInFlight() {
            return 1;
        }

        @Override
        public void warn(String attribute, String problem) {}
    }
}
