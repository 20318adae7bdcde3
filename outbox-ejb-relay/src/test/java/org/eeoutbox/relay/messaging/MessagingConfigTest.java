package org.eeoutbox.relay.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.KnownKeys;
import org.eeoutbox.internal.config.MessagingKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessagingConfigTest {

    private static final String OWN = "mp.messaging.outgoing.order-events.";
    private static final String OTHER = "mp.messaging.outgoing.order.";

    private static Config view(String prefix, Map<String, String> file, Map<String, String> environment) {
        Config config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(file, "file", 100), new EnvConfigSource(environment, 300))
                .build();
        return new MessagingConfig(config, List.of(new ChannelProperties(config, prefix, Map.of("linger.ms", "0"))));
    }

    @ParameterizedTest
    @CsvSource({
        "mp.messaging.outgoing.order-events.linger.ms, 7",
        "mp.messaging.connector.kafka.linger.ms, 7",
        "%dev.mp.messaging.outgoing.order-events.linger.ms, 7",
        "%dev.mp.messaging.connector.kafka.linger.ms, 7",
        "MP_MESSAGING_OUTGOING_ORDER_EVENTS_LINGER_MS, 7",
        "MP_MESSAGING_CONNECTOR_KAFKA_LINGER_MS, 7",
        "%prod.mp.messaging.connector.kafka.linger.ms, 0",
        "mp.messaging.connector.other.linger.ms, 0"
    })
    void explicitSettingsOverrideDefaults(String key, int expected) {
        Map<String, String> file = new HashMap<>(Map.of(Config.PROFILE, "dev", OWN + "connector", "kafka "));
        Map<String, String> environment = new HashMap<>();
        (key.contains(".") ? file : environment).put(key, "7 ");

        Config view = view(OWN, file, environment);

        assertThat(view.getValue(OWN + "linger.ms", int.class)).isEqualTo(expected);
        assertThat(view.getConfigValue(OWN + "connector").getValue()).isEqualTo("kafka");
        assertThat(view.getPropertyNames()).contains(OWN + "linger.ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "order-events", "order_events", "orderEvents", "shop.order-events"})
    void variablesDefineExactlyOneChannel(String channel) {
        String prefix = MessagingKeys.channel(channel);
        String variable = KnownKeys.variable(prefix);

        Config view = view(prefix, Map.of(), Map.of(variable + "CONNECTOR", "kafka", variable + "CLIENT_ID", "shop"));

        assertThat(view.getPropertyNames())
                .filteredOn(name -> name.startsWith("mp.messaging."))
                .containsExactly(prefix + "client.id", prefix + "connector", prefix + "linger.ms");
    }

    @Test
    void leavesOtherChannelsAlone() {
        Config view =
                view(OWN, Map.of(OWN + "connector", "kafka"), Map.of("MP_MESSAGING_OUTGOING_ORDER_CONNECTOR", "kafka"));

        assertThat(view.getPropertyNames()).contains(OTHER + "connector").doesNotContain(OTHER + "linger.ms");
        assertThat(view.getOptionalValue(OTHER + "linger.ms", String.class)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"password, 'secret '", "ssl.endpoint.identification.algorithm, ' '"})
    void keepsBlanksThatHaveAMeaning(String attribute, String value) {
        assertThat(view(OWN, Map.of(OWN + attribute, value), Map.of()).getValue(OWN + attribute, String.class))
                .isEqualTo(value);
    }
}
