package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class SharedKafkaLoginTest {

    private static final String CHANNEL = "mp.messaging.outgoing.orders.";
    private static final String ALGORITHM = "ssl.endpoint.identification.algorithm";

    private final Map<String, String> keys = new HashMap<>(Map.of(
            "outbox.kafka.shared-login", "true",
            "kafka.bootstrap.servers", "shared:9093",
            "kafka.security.protocol", "SASL_SSL",
            "kafka.ssl.truststore.password", "secret",
            "kafka.group.id", "of-another-client",
            "mp.messaging.outgoing.orders.connector", "outbox-kafka"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka.acks=0",
                "quarkus.kafka-streams.bootstrap-servers=localhost:9092",
                "kafka.ssl.keystore.location= " + CHANNEL + "sasl.mechanism=",
                "mp.messaging.incoming.news.bootstrap.servers=shared:9093",
                "mp.messaging.incoming.news.bootstrap.servers=other:9092 mp.messaging.incoming.news.security.protocol=SSL",
                "mp.messaging.incoming.news.bootstrap.servers=other:9092 mp.messaging.incoming.news.connector=outbox-kafka"
            })
    void aChannelTakesOnlyTheLoginAndTls(String settings) {
        assertThat(attributes(settings, Map.of()))
                .isEqualTo(Map.of(
                        "connector", "outbox-kafka",
                        "security.protocol", "SASL_SSL",
                        "sasl.jaas.config", "login",
                        "ssl.truststore.password", "secret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "outbox.kafka.shared-login=",
                "kafka.bootstrap.servers=",
                "kafka.security.protocol=",
                CHANNEL + "connector=smallrye-kafka",
                CHANNEL + "bootstrap.servers=shared:9093",
                CHANNEL + "security.protocol=PLAINTEXT",
                CHANNEL + "ssl.truststore.location=own.p12",
                "mp.messaging.connector.outbox-kafka.bootstrap.servers=shared:9093",
                "mp.messaging.connector.outbox-kafka.sasl.mechanism=PLAIN",
                "mp.messaging.connector.smallrye-kafka.bootstrap.servers=other:9093",
                "mp.messaging.incoming.news.bootstrap.servers=other:9093",
                "mp.messaging.incoming.news.bootstrap.servers=localhost:9092",
                "quarkus.kafka-streams.bootstrap-servers=other:9093"
            })
    void aChannelThatMayWorkWithoutThemStaysAsItIs(String settings) {
        assertThat(attributes(settings, Map.of()).values()).doesNotContain("SASL_SSL", "login", "secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bootstrap.servers", "security.protocol"})
    void soDoesItsLoopbackChannel(String inherited) {
        assertThat(attributes("kafka.acks=0", Map.of(inherited, "own"))).containsOnlyKeys("connector", inherited);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka.", "mp.messaging.connector.outbox-kafka.", CHANNEL})
    void anEmptyHostNameAlgorithmIsPassedOnBesideTheSharedLogin(String prefix) {
        assertThat(attributes(prefix + ALGORITHM + "=", Map.of()))
                .containsEntry(ALGORITHM, "")
                .containsEntry("security.protocol", "SASL_SSL");
    }

    @Test
    void anInheritedEmptyAlgorithmKeepsTheSharedLogin() {
        assertThat(attributes("kafka.acks=0", Map.of(ALGORITHM, ""))).containsEntry("security.protocol", "SASL_SSL");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CHANNEL + ALGORITHM + "=${UNSET}",
                "kafka." + ALGORITHM + "=${UNSET:}",
                "%dev." + CHANNEL + ALGORITHM + "=",
                "kafka." + ALGORITHM + "= " + CHANNEL + "bootstrap.servers=other:9093",
                CHANNEL + ALGORITHM + "= " + CHANNEL + "connector="
            })
    void hostNamesAreStillVerified(String settings) {
        assertThat(attributes(settings, Map.of())).doesNotContainKey(ALGORITHM);
    }

    @Test
    void aNamedTlsConfigurationComesFromQuarkussRegistry() {
        assertThat(attributes("kafka.tls-configuration-name=broker", Map.of()))
                .containsEntry("tls-configuration-name", "broker")
                .containsKey("ssl.engine.factory.class");
    }

    @Test
    void aLoopbackChannelIsKnownToShareTheLoginOfItsOutgoingOne() {
        assertThat(SharedKafkaLogin.appliesToIncoming(config("kafka.acks=0"), "orders-loopback"))
                .isTrue();
        assertThat(SharedKafkaLogin.appliesToIncoming(config(CHANNEL + "security.protocol=SSL"), "orders-loopback"))
                .isFalse();
    }

    private Map<String, String> attributes(String settings, Map<String, String> inherited) {
        return new ChannelProperties(config(settings), CHANNEL, Map.of(), inherited).attributes();
    }

    private Config config(String settings) {
        for (String setting : settings.split(" ", -1)) {
            String[] pair = setting.split("=", 2);
            keys.put(pair[0], pair[1]);
        }
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(
                        new PropertiesConfigSource(keys, "test", 100),
                        new EnvConfigSource(Map.of("KAFKA_SASL_JAAS_CONFIG", "login"), 300))
                .build();
    }
}
