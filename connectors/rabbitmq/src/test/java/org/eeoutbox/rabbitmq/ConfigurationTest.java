package org.eeoutbox.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.spi.broker.ConsumerBinding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing here connects: that takes an event or a subscriber. */
class ConfigurationTest {

    private final Wiring wiring = new Wiring("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl=no                                  | localhost:5672    | false | /    | guest | guest
            uri=AMQPS://a:b@my_mq/                  | my_mq:5671        | true  | /    | a     | b
            uri=amqp://a%40x:p+%25@/:@h:1,[::1]/%2f | h:1,[::1]:5672    | false | /    | a@x   | p+%@/:
            uri=amqp://a:b@h:1/v;port=2;password=c  | h:2               | false | v    | a     | c
            host=a, b:1;ssl=ON;virtual-host=shop    | a:5671,b:1        | true  | shop | guest | guest
            """)
    void readsAnEndpoint(
            String attributes, String hosts, boolean tls, String virtualHost, String user, String password) {
        assertThat(RabbitEndpoint.of(RabbitAttributes.of(wiring.config("orders", attributes.split(";", -1)))))
                .hasToString("RabbitMQ at " + hosts)
                .extracting(
                        RabbitEndpoint::tls,
                        RabbitEndpoint::virtualHost,
                        RabbitEndpoint::username,
                        RabbitEndpoint::password)
                .containsExactly(tls, virtualHost, user, password);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "uri=http://a:secret@h",
                "uri=amqp://a:secret%@h",
                "uri=amqp://a:secret",
                "uri=amqp://a:secret@h?verify=none",
                "uri=amqp://a:secret@h:99999",
                "uri=amqp://a:secret@h,amqp://a:secret@i",
                "host=amqp://a:secret@h",
                "port=0",
                "ssl=ture",
                "ssl=false;uri=amqps://h",
                "trust-store-path=pom.xml",
                "key-store-path=absent;key-store-password=secret",
                "connect-timeout=soon",
                "confirm-timeout=0s",
                "prefetch=65536",
                "failure-strategy=ignore",
                "routing-keys=;exchange.type=direct"
            })
    void namesAnInvalidAttributeWithoutItsValue(String given) {
        String[] attributes = given.split(";", -1);
        assertThatThrownBy(() -> {
                    wiring.incoming("orders", attributes);
                    wiring.outgoing("orders", attributes);
                })
                .isInstanceOf(OutboxConfigurationException.class)
                .hasNoCause()
                .hasMessageNotContaining("secret")
                .hasMessageStartingWith("'" + given.split("=", 2)[0] + "' of the RabbitMQ channel 'orders' must be");
    }

    @Test
    void aLoopbackInheritsTheConnectionButNeverSharesAQueue() {
        assertThat(loopback(Map.of("virtual.host", "shop", "routing-key", "x")))
                .contains(Map.of("connector", "outbox-rabbitmq", "exchange.name", "orders", "virtual-host", "shop"));
        assertThat(loopback(Map.of("exchange.name", "amq.default"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "8, 400", "256, 2000"})
    void thePrefetchFollowsTheConcurrency(int concurrency, String prefetch) {
        var serial = new ConsumerBinding.Settings("orders", "outbox-rabbitmq", Map.of(), name -> Map.of());

        assertThat(new RabbitConsumerBinding().defaults(serial, "billing")).containsOnlyKeys("queue.name");
        assertThat(new RabbitConsumerBinding().defaults(serial.concurrent(concurrency, false), "billing"))
                .containsEntry("prefetch", prefetch)
                .containsEntry("hold-successors", "false");
    }

    @Test
    void anEmitterOfTheApplicationIsNacked() {
        assertThat(wiring.outgoing("orders").apply("text").join()).contains("only the outbox's events");
    }

    private static Optional<Map<String, String>> loopback(Map<String, String> attributes) {
        return new RabbitConsumerBinding()
                .loopback(new ConsumerBinding.Settings("orders", "outbox-rabbitmq", attributes, name -> Map.of()));
    }
}
