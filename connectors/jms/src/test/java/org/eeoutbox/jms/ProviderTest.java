package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory;
import org.junit.jupiter.api.Test;

/** The advice for a connection factory that cannot be found. Nothing connects to a broker. */
class ProviderTest {
    @Test
    void aServerWithoutABrokerNeedsAClientLibrary() {
        assertThatThrownBy(() -> provider("orders", Map.of()))
                .hasMessageContainingAll("Payara Micro", "'initial-context-factory' and 'provider-url'")
                .hasMessageNotContaining("loopback");
    }

    @Test
    void aLoopbackCanInheritItsFactory() {
        assertThatThrownBy(() -> provider("orders-loopback", Map.of()))
                .hasMessageContaining("unless it has its own 'connector' key");
    }

    @Test
    void aMissingClientLibraryIsNamed() {
        assertThatThrownBy(() -> provider("orders", Map.of("initial-context-factory", "com.example.Naming")))
                .hasMessageContainingAll("Cannot load 'com.example.Naming'", "--addlibs");
    }

    @Test
    void aClientLibraryDoesNotNeedTheServersMessaging() {
        Map<String, String> withoutUrl =
                Map.of("initial-context-factory", ActiveMQInitialContextFactory.class.getName());

        assertThatThrownBy(() -> provider("orders", withoutUrl))
                .hasMessageContaining("'provider-url'")
                .hasMessageNotContaining("server");
    }

    private static Provider provider(String channel, Map<String, String> values) throws Exception {
        return new Provider(new JmsSettings(channel, name -> Optional.ofNullable(values.get(name)), name -> name));
    }
}
