package org.eeoutbox.relay.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.security.Provider;
import java.security.Security;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.eeoutbox.spi.broker.ConsumerBinding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

class SaslTest {

    @Test
    void aSecondCopyOfKafkaLogsInWhileTheProviderIsInstalled() throws Exception {
        Class.forName(OAuthBearerLoginModule.class.getName()); // Registers Kafka's provider.
        Provider[] before = Security.getProviders();
        URL[] jars = {jarOf(OAuthBearerLoginModule.class), jarOf(Logger.class)};
        try (URLClassLoader war = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            CallbackHandler second =
                    (CallbackHandler) war.loadClass(OAuthBearerSaslClientCallbackHandler.class.getName())
                            .getConstructor()
                            .newInstance();
            assertThatThrownBy(() -> client("OAUTHBEARER", second)).hasMessageContaining("must be castable");

            SaslProvider provider = new SaslProvider();
            provider.install();
            try {
                assertThat(client("OAUTHBEARER", second).getClass().getClassLoader())
                        .isSameAs(war);
                assertThat(client("OAUTHBEARER", new OAuthBearerSaslClientCallbackHandler())
                                .getClass()
                                .getClassLoader())
                        .isSameAs(OAuthBearerLoginModule.class.getClassLoader());
                assertThat(client("SCRAM-SHA-256", callbacks -> {}))
                        .as("for a client that is not Kafka's")
                        .isNull();
                assertThat(Security.getProviders()[0]).isSameAs(before[0]);
            } finally {
                provider.uninstall();
            }
        }
        assertThat(Security.getProviders()).containsExactly(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Login required password=\"a\\\"b\";",
                "Login required password=\"${dir:/etc/kafka:password}\";",
                "${dir:/etc/kafka:jaas}",
                "Login required password=${dir:/etc/kafka:password};"
            })
    void acceptsWhatKafkaCanRead(String login) {
        assertThat(JaasSyntax.mayBeValid(login)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Login required password=\"a\"b\";",
                "Login required password=\"a\"",
                "Login password=\"a\";",
                "Login required password=\"a\"b${c\";",
                "Login required password=\"${dir:/etc/kafka:password}\""
            })
    void rejectsAMalformedLogin(String login) {
        assertThat(JaasSyntax.mayBeValid(login)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sasl.jaas.config", "dead-letter-queue.sasl.jaas.config"})
    void aConsumersMalformedLoginFailsWithoutItsPassword(String attribute) {
        var incoming = new ConsumerBinding.Settings(
                "orders",
                "outbox-kafka",
                Map.of(attribute, "Login required password=\"a\"secret\";"),
                name -> Map.of());

        assertThatThrownBy(() -> new KafkaConsumerBinding().defaults(incoming, "group"))
                .hasMessageContaining("'" + attribute + "' of the channel 'orders' is malformed")
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    private static SaslClient client(String mechanism, CallbackHandler handler) throws SaslException {
        return Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", "broker", Map.of(), handler);
    }

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
