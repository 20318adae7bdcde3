package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmsSettingsTest {

    @ParameterizedTest
    @CsvSource({"500, , true", "100, , false", "1000, false, false", "1000, true, false"})
    void onlyAMethodThatAcksByItselfMayAwaitManyMessages(String maxUnacked, String holdsSuccessors, boolean expected) {
        JmsSettings settings = new JmsSettings(
                "orders",
                name -> Optional.ofNullable(
                        switch (name) {
                            case "max-unacked" -> maxUnacked;
                            case "hold-successors" -> holdsSuccessors;
                            default -> null;
                        }),
                name -> name);

        assertThat(settings.mayAwaitMoreThan(100)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "destination-type,exchange,queue or topic",
        "message-type,object,bytes or text",
        "duplicate-detection,maybe,true or false",
        "send-timeout,soon,1s to 1h",
        "send-timeout,0s,1s to 1h",
        "transaction-timeout,1s,5s to 24h",
        "max-unacked,0,1 to 10000",
        "hold-successors,maybe,true or false",
        "password,hunter2,username is not set",
        "provider-url,vm://0?password=hunter2,initial-context-factory is not set"
    })
    void errorsNameTheFixAndNoSecret(String attribute, String value, String expected) {
        assertThatThrownBy(() -> settings(Map.of(attribute, value)))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining(expected)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void acceptsTheBooleansOfEveryOtherSetting() {
        JmsSettings settings = settings(Map.of("hold-successors", "Y", "duplicate-detection", "n"));
        assertThat(settings.holdsSuccessors).isTrue();
        assertThat(settings.duplicateDetection).isFalse();
    }

    @Test
    void aMistypedAttributeIsReportedWithoutItsValue() {
        List<String> log = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.relay");
        logger.setFilter(entry -> !log.add(entry.getMessage()));
        Map<String, String> attributes =
                Map.of("channel-name", "orders", "connector", "outbox-jms", "send.timeout", "5s", "pasword", "hunter2");
        try {
            JmsSettings.of(new SmallRyeConfigBuilder()
                    .withSources(new PropertiesConfigSource(attributes, "test", 100))
                    .build());
        } finally {
            logger.setFilter(null);
        }
        assertThat(log)
                .containsExactly(
                        "OUTBOX-204 'pasword' of channel 'orders' is unknown to its connector and has no effect;"
                                + " did you mean 'password'?");
    }

    @Test
    void acceptsTheNamesOfJmsTypes() {
        JmsSettings settings =
                settings(Map.of("destination-type", " jakarta.jms.Topic", "message-type", "TextMessage"));
        assertThat(settings.topic).isTrue();
        assertThat(settings.text).isTrue();
    }

    @Test
    void aCauseThatQuotesAPasswordIsRedactedAndDropped() {
        JmsSettings settings = settings(Map.of(
                "username",
                "shop",
                "password",
                "hunter2",
                "initial-context-factory",
                "Factory",
                "provider-url",
                "vm://shop:swordfish@0"));
        JMSException cause = new JMSException("login hunter2");
        cause.setLinkedException(new IOException("vm://shop:swordfish@0?keyStorePassword=abc&x=1"));
        assertThat(JmsFailure.ofChannel(settings, "connect", cause))
                .hasNoCause()
                .hasMessage("Cannot connect: login ***: vm://shop:***@0?keyStorePassword=***&x=1");
    }

    private static JmsSettings settings(Map<String, String> values) {
        return new JmsSettings("orders", name -> Optional.ofNullable(values.get(name)), name -> name);
    }
}
