package org.eeoutbox.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.spi.InvalidPropertyException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;

/** What is read of the configuration, and what is said of it. */
class LogSettingsTest {

    private static final String URL = "jdbc:postgresql://db:5432/shop";

    private static LogSettings settings(Map<String, String> values) throws InvalidPropertyException {
        return LogSettings.read(key -> Optional.ofNullable(values.get(key)));
    }

    @Test
    void noPasswordIsShown() throws Exception {
        assertThat(settings(Map.of("outbox.cdc.url", URL, "outbox.cdc.password", "secret")))
                .asString()
                .doesNotContain("secret");
        assertThat(settings(Map.of("outbox.cdc.url", URL + "?password=secret")))
                .asString()
                .doesNotContain("secret");
        assertThat(settings(Map.of("outbox.cdc.url", "jdbc:postgresql://shop:secret@db:5432/shop")))
                .asString()
                .doesNotContain("secret");
        assertThatThrownBy(() -> settings(Map.of("outbox.cdc.url", "mysql://shop:secret@db/shop?password=secret")))
                .hasMessageContaining("mysql://db/shop")
                .hasMessageNotContaining("secret");
    }

    @Test
    void theSlotIsNamedAfterTheDatabase() throws Exception {
        assertThat(settings(Map.of("outbox.cdc.url", "jdbc:postgresql://one,two:5433/Web-Shop?ssl=true"))
                        .slot())
                .isEqualTo("outbox_web_shop");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5S",
                "pt5s",
                "1s 500ms",
                "0.5m",
                "0.01h",
                "0d 0w 2 Secs",
                "1000 millis",
                "1M",
                "1.000s",
                "5",
                "2 sx",
                "1.0005s",
                "99999999999999999999s"
            })
    void readsDurationsLikeTheOtherModules(String text) throws Exception {
        String key = "outbox.cdc.check-interval";
        Map<String, String> values = Map.of("outbox.cdc.url", URL, key, text);
        // No implementation of Config is on the class path, so that the other tests cover the fallback.
        Config config = (Config) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Config.class},
                (proxy, method, arguments) -> Optional.of(text));
        try {
            Duration expected =
                    new ConfigReader(config).get(Setting.CDC_CHECK_INTERVAL).duration();
            assertThat(settings(values).checkInterval()).isEqualTo(expected);
        } catch (OutboxConfigurationException refused) {
            assertThatThrownBy(() -> settings(values)).isInstanceOf(InvalidPropertyException.class);
        }
    }

    @Test
    void acceptsALibpqUrl() throws Exception {
        LogSettings settings =
                settings(Map.of("outbox.cdc.url", "postgres://cdc:a+b&c%2F@db:5433/shop?sslmode=require "));

        assertThat(Driver.parseURL(settings.url(), new Properties()))
                .containsAllEntriesOf(Map.of("user", "cdc", "password", "a+b&c/", "sslmode", "require"));
        assertThat(settings.toString()).endsWith(" of jdbc:postgresql://db:5433/shop");
    }

    @ParameterizedTest
    @CsvSource({"PT5S, 5000", "' 5s ', 5000", "1500ms, 1500", "1.5 seconds, 1500", "1min, 60000"})
    void acceptsTheSpellingsOfTheOtherModules(String interval, long millis) throws Exception {
        LogSettings settings = settings(Map.of(
                "outbox.cdc.url", URL + " ", "outbox.cdc.create", "OFF ", "outbox.cdc.check-interval", interval));
        assertThat(settings.url()).isEqualTo(URL);
        assertThat(settings.create()).isFalse();
        assertThat(settings.checkInterval()).hasMillis(millis);
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.cdc.slot, outbox-b",
        "outbox.cdc.slot, debezium",
        "outbox.cdc.publication, a\"b",
        "outbox.cdc.create, maybe",
        "outbox.cdc.check-interval, soon",
        "outbox.cdc.check-interval, PT2H"
    })
    void aWrongValueIsNamedWithItsProperty(String property, String value) {
        assertThatThrownBy(() -> settings(Map.of("outbox.cdc.url", URL, property, value)))
                .isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining(property)
                .hasMessageContaining(value);
    }

    @Test
    void anotherDatabaseIsRefused() {
        assertThatThrownBy(() -> settings(Map.of("outbox.cdc.url", "jdbc:mariadb://x/y")))
                .isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining("outbox.cdc.url")
                .hasMessageContaining("jdbc:mariadb://x/y");
    }
}
