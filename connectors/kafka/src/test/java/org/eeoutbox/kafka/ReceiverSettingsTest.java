package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.HashMap;
import java.util.Map;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiverSettingsTest {

    static ReceiverSettings settings(String attributes) {
        Map<String, String> values = new HashMap<>(Map.of("channel-name", "orders", "group.id", "billing"));
        for (String attribute : attributes.split(" ", -1)) {
            values.put(attribute.split("=", -1)[0], attribute.split("=", -1)[1]);
        }
        var settings = new ReceiverSettings(
                new SmallRyeConfigBuilder()
                        .withSources(new PropertiesConfigSource(values, "test", 100))
                        .build(),
                "broker:9092");
        RecordDecoder.check(settings);
        return settings;
    }

    @Test
    void attributesOverrideTheDefaultsExceptAutoCommit() {
        ReceiverSettings settings = settings("topics=a,b isolation.level=read_uncommitted enable.auto.commit=true");

        assertThat(settings.topics()).containsExactly("a", "b");
        assertThat(settings.properties())
                .containsEntry("bootstrap.servers", "broker:9092")
                .containsEntry("isolation.level", "read_uncommitted")
                .containsEntry("enable.auto.commit", "false");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "group.id= | 'group.id'",
                "topic=a,b | List several topics in 'topics'",
                "topic=a topics=b | since 'topic' is set",
                "topic=( pattern=true | a regular expression",
                "batch=true | single records",
                "kafka-configuration=shared | only smallrye-kafka reads it",
                "failure-strategy=delayed-retry-topic | 'fail', 'ignore' or 'dead-letter-queue'",
                "failure-strategy=dead-letter-queue topic=.*orders pattern=true | a topic that the channel does not read",
                "value.deserializer=com.example.Missing | a Kafka deserializer that is in the application",
                "max.poll.records=many | max.poll.records",
                "group.protocol=consumer session.timeout.ms=9000 | session.timeout.ms"
            })
    void badAttributesFailTheDeployment(String attributes, String advice) {
        assertThatThrownBy(() -> settings(attributes))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("'orders'")
                .hasMessageContaining(advice);
    }
}
