package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default send timeout follows from each connector's binding. */
class DeliveryTimeoutsTest {

    @ParameterizedTest
    @CsvSource({
        "outbox-kafka, 130.5 s",
        "smallrye-kafka, 125 s",
        "liberty-kafka, 125 s",
        "outbox-jms, 35 s",
        "outbox-rabbitmq, 25.25 s"
    })
    void theDefaultSendTimeoutCanBeSet(String connector, String expected) {
        Map<String, String> keys = new HashMap<>(Map.of("mp.messaging.outgoing.orders.connector", connector));
        Duration byDefault = sendTimeout(keys);

        keys.put(RelaySettings.SEND_TIMEOUT_KEY, expected);

        assertThat(sendTimeout(keys)).isEqualTo(byDefault);
    }

    private static Duration sendTimeout(Map<String, String> keys) {
        Config config = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(keys, "test", 100))
                .build();
        Duration delivery = new ChannelReader(config, identifier -> Map.of(), warning -> {})
                .read("orders")
                .deliveryTimeout();
        return RelaySettings.read(config, Set.of("orders"), delivery).relay().sendTimeout();
    }
}
