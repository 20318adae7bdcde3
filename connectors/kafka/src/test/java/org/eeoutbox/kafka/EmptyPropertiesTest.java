package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.relay.messaging.MessagingConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmptyPropertiesTest {

    private static final String ALGORITHM = "ssl.endpoint.identification.algorithm";

    @Test
    void onlyTheHostNameAlgorithmReachesTheClientsEmpty() {
        Config written = new SmallRyeConfigBuilder()
                .withDefaultValues(Map.of("channel-name", "orders", "connector", "outbox-kafka", "group.id", "billing"))
                .withDefaultValues(Map.of(ALGORITHM, "", "ssl.keystore.location", "", "sasl.jaas.config", ""))
                .build();
        Config channel = new MessagingConfig(written, List.of(new ChannelProperties(written, "", Map.of())));

        assertThat(List.of(
                        ProducerSettings.of(channel).properties(),
                        new ReceiverSettings(channel, "broker:9092").properties()))
                .allSatisfy(properties -> assertThat(properties)
                        .containsEntry(ALGORITHM, "")
                        .doesNotContainKeys("ssl.keystore.location", "sasl.jaas.config"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mp.messaging.incoming.orders.", "mp.messaging.connector.outbox-kafka."})
    void aPlainReactiveMessagingChannelGetsTheEmptyAlgorithm(String prefix) {
        System.setProperty(prefix + ALGORITHM, "");
        try {
            assertThat(ReceiverSettingsTest.settings("topic=orders").properties())
                    .containsEntry(ALGORITHM, "");
            assertThat(ReceiverSettingsTest.settings(ALGORITHM + "=https").properties())
                    .containsEntry(ALGORITHM, "https");
        } finally {
            System.clearProperty(prefix + ALGORITHM);
        }
    }
}
