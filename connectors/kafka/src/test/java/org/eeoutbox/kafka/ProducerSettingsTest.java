package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ProducerSettingsTest {

    private static final Logger LOGGER = Logger.getLogger("org.eeoutbox.relay");

    @Test
    void warnsWhenMicroProfileHasExpandedAReferenceForKafka() {
        assertThat(warningsFor("${dir:/etc/kafka:password}"))
                .singleElement()
                .asString()
                .startsWith("OUTBOX-204 'config.providers'")
                .doesNotContain("/etc/kafka");
        assertThat(warningsFor("\\${dir:/etc/kafka:password}")).isEmpty();
    }

    private static List<String> warningsFor(String password) {
        List<String> warnings = new ArrayList<>();
        Filter previous = LOGGER.getFilter();
        LOGGER.setFilter(logged -> warnings.add(logged.getMessage()));
        try {
            ProducerSettings.of(new SmallRyeConfigBuilder()
                    .addDefaultInterceptors()
                    .withDefaultValues(Map.of(
                            "channel-name", "orders", "config.providers", "dir", "ssl.keystore.password", password))
                    .build());
        } finally {
            LOGGER.setFilter(previous);
        }
        return warnings;
    }
}
