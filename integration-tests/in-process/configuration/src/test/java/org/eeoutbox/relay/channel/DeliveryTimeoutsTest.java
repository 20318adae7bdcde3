package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the table of delivery timeouts in docs/reference/configuration.md against the connectors' bindings. */
class DeliveryTimeoutsPageTest {

    @ParameterizedTest
    @ValueSource(strings = {"outbox-kafka", "smallrye-kafka", "liberty-kafka", "outbox-jms", "outbox-rabbitmq"})
    void theDocumentedSendTimeoutIsTheDefaultAndCanBeSet(String connector) throws IOException {
        String documented = Pattern.compile("(?m)^\\| [^|]*`" + connector + "`[^|]*\\|[^|]*\\| ([\\d.]+ s) \\|$")
                .matcher(Files.readString(Path.of("../../../docs/reference/configuration.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        Map<String, String> keys = new HashMap<>(Map.of("mp.messaging.outgoing.orders.connector", connector));
        Duration byDefault = sendTimeout(keys);

        keys.put(RelaySettings.SEND_TIMEOUT_KEY, documented);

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
