package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigKeysTest {

    private static ConfigKeys keys(Map<String, String> file, Map<String, String> variables) {
        return new ConfigKeys(new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(file, "file", 100), new EnvConfigSource(variables, 300))
                .build());
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.consumer.paid-orders.timeout, true",
        "OUTBOX_CONSUMER_PAID_ORDERS_TIMEOUT, true",
        "outbox_consumer_paid_orders_timeout, true",
        "outbox.consumer.paid-orders.TIMEOUT, false",
        "outbox.consumer.timeout, false",
        "OUTBOX_CONSUMER_TIMEOUT, false"
    })
    void aSettingIsRecognisedInBothNotations(String name, boolean expected) {
        assertThat(Setting.CONSUMER_TIMEOUT.matches(ConfigKey.of(name))).isEqualTo(expected);
    }

    @Test
    void anUnreadVariableIsListedOnceAndAsItIsWritten() {
        ConfigKeys keys = keys(
                Map.of("outbox.consumer.paid-orders.timeout", "1s", "outbox.consumer.paid.timeout", "1s"),
                Map.of("OUTBOX_CONSUMER_PAID_ORDERS_TIMEOUT", "1s", "OUTBOX_CONSUMER_ORDERS_TIMEOUT", "1s"));

        assertThat(keys.unread(Setting.CONSUMER_TIMEOUT, List.of("paid-orders")))
                .extracting(ConfigKey::text)
                .containsExactly("OUTBOX_CONSUMER_ORDERS_TIMEOUT", "outbox.consumer.paid.timeout");
    }

    @Test
    void aKeyOfAnInactiveProfileHasItsSourceAndItsRawValue() {
        ConfigKeys keys = keys(Map.of("%prod.outbox.source", "${unset}"), Map.of());

        assertThat(keys.names()).doesNotContain("outbox.source");
        assertThat(keys.definitions())
                .filteredOn(each -> each.key().is("outbox.source"))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.profile()).isEqualTo("%prod.");
                    assertThat(each.source().getName()).contains("file");
                    assertThat(each.value()).isEqualTo("${unset}");
                });
    }
}
