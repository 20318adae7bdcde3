package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;

class RelayModeTest {

    private static RelayMode of(String word) {
        return RelayMode.of(new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(Map.of(RelayMode.KEY, word), "test", 100))
                .build());
    }

    @Test
    void isPollingUnlessToldOtherwise() {
        assertThat(of("")).isEqualTo(RelayMode.POLLING);
        assertThat(of(" ")).isEqualTo(RelayMode.POLLING);
        assertThat(of("polling")).isEqualTo(RelayMode.POLLING);
        assertThat(of("off")).isEqualTo(RelayMode.OFF);
        assertThat(of("OFF")).isEqualTo(RelayMode.OFF);
        assertThat(of(" external ")).isEqualTo(RelayMode.EXTERNAL);
    }

    @Test
    void knowsNoOtherWord() {
        assertThatThrownBy(() -> of("on"))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessage("'outbox.relay' is 'on'; it must be 'polling', 'off' or 'external'.");
    }
}
