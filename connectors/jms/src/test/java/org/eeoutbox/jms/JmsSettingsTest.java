package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmsSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "destination-type,exchange,queue or topic",
        "message-type,object,bytes or text",
        "duplicate-detection,maybe,true or false",
        "send-timeout,soon,1s to 1h",
        "send-timeout,0s,1s to 1h",
        "transaction-timeout,1s,5s to 24h",
        "max-unacked,0,1 to 10000",
        "hold-successors,maybe,false or true",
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
