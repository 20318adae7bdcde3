package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.Map;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {

    private static final String KEY = "outbox.key";

    private static ConfigReader with(String value) {
        return new ConfigReader(new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(Map.of(KEY, value), "test", 100))
                .build());
    }

    private static SettingValue as(Setting setting, String value) {
        return new SettingValue(with(value), setting, KEY);
    }

    @ParameterizedTest
    @CsvSource({
        "PT5S, PT5S",
        "pt5s, PT5S",
        "' 5s ', PT5S",
        "500ms, PT0.5S",
        "0.125s, PT0.125S",
        "7d, P7D",
        "7 DAYS, P7D",
        "2w, P14D",
        "1.5h, PT90M",
        "1h 30m, PT90M",
        "0, PT0S",
        "' ', PT42S"
    })
    void readsDurations(String text, Duration expected) {
        assertThat(as(Setting.RETENTION, text).duration(Duration.ofSeconds(42))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"5", "6M", "P1M", "1y", "off", "-5s", "-PT5S", "1h30", "1,5s", "1.000ms", "99999999999999999999d"
            })
    void rejectsAmbiguousAndInvalidDurations(String text) {
        assertThatThrownBy(() -> as(Setting.RETENTION, text).duration(Duration.ZERO))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageStartingWith("'outbox.key' is '" + text + "'; it must be a duration");
    }

    @ParameterizedTest
    @CsvSource({"17, 17", "17B, 17", "1MB, 1000000", "1.5 mb, 1500000", "64KiB, 65536", "8Mi, 8388608"})
    void readsSizes(String text, long expected) {
        assertThat(as(Setting.PAYLOAD_MAX_BYTES, text).bytes()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1M", "0", "0.5B", "1.000kB", "3GB", "MB", "99999999999999GB"})
    void rejectsAmbiguousAndInvalidSizes(String text) {
        assertThatThrownBy(() -> as(Setting.PAYLOAD_MAX_BYTES, text).bytes())
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageStartingWith("'outbox.key' is '" + text + "'; it must be a size from 1 to 2147483647 bytes");
    }

    @ParameterizedTest
    @CsvSource({"TRUE, true", "' on ', true", "1, true", "false, false", "OFF, false", "No, false"})
    void readsFlags(String text, boolean expected) {
        assertThat(with(text).flag(KEY, !expected)).isEqualTo(expected);
    }

    @Test
    void aMisspeltFlagIsNotFalse() {
        assertThatThrownBy(() -> with("ture").flag(KEY, false))
                .hasMessage("'outbox.key' is 'ture'; it must be 'true' or 'false'.");
    }
}
