package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.relay.channel.MessagingKeysTest.BARE;
import static org.eeoutbox.relay.channel.MessagingKeysTest.WAR;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a loopback channel inherits from an outgoing JMS or RabbitMQ channel. */
@NullMarked
class LoopbackKeysTest {
    private static final String JMS = "out.orders.connector=outbox-jms out.orders.initial-context-factory=Naming"
            + " out.orders.provider-url=vm://0 out.orders.connection-factory=Factory"
            + " out.orders.username=shop out.orders.password=secret";
    private static final String DEFAULT_EXCHANGE =
            "out.orders.connector=outbox-rabbitmq out.orders.virtual-host=shop out.orders.exchange.name=amq.default";

    @Test
    void jmsInheritsTheConnectionButNoSettingForSending() {
        assertThat(loopback(JMS + " out.orders.send-timeout=5s out.orders.transaction-timeout=5s"))
                .containsAllEntriesOf(Map.of(
                        "connector", "outbox-jms",
                        "initial-context-factory", "Naming",
                        "provider-url", "vm://0",
                        "connection-factory", "Factory",
                        "username", "shop",
                        "password", "secret",
                        "destination", "orders"))
                .doesNotContainKeys("send-timeout", "transaction-timeout");
    }

    @ParameterizedTest
    @CsvSource({
        "out.orders.destination=jms/sales, destination, jms/sales",
        "out.orders.destination-template=sales, destination, sales",
        "MP_MESSAGING_OUTGOING_ORDERS_DESTINATION_TEMPLATE=sales, destination, sales",
        "MP_MESSAGING_OUTGOING_ORDERS_DESTINATION_TYPE=topic in.orders-loopback.subscription=billing, destination-type, topic",
        "MP_MESSAGING_OUTGOING_ORDERS_PROVIDER_URL=vm://1, provider-url, vm://1",
        "all.outbox-jms.provider-url=vm://1, provider-url, vm://0",
        "in.orders-loopback.username=billing, username, billing",
        "out.orders.destination={aggregateType} in.orders-loopback.destination=order, destination, order"
    })
    void jmsInheritsTheEffectiveValueUnlessTheLoopbackHasItsOwn(String settings, String attribute, String expected) {
        assertThat(loopback(JMS + " " + settings)).containsEntry(attribute, expected);
    }

    @Test
    void aTopicNeedsOnlyItsSubscription() {
        String topic = JMS + " out.orders.destination-type=topic";

        assertThatThrownBy(() -> loopback(topic))
                .hasMessageContaining("\nmp.messaging.incoming.orders-loopback.subscription=");
        assertThat(loopback(topic + " in.orders-loopback.subscription=billing"))
                .containsEntry("destination-type", "topic");
    }

    @Test
    void theDefaultExchangeNeedsOnlyTheQueue() {
        assertThat(loopback(DEFAULT_EXCHANGE + " in.orders-loopback.queue.name=orders"))
                .containsEntry("virtual-host", "shop")
                .containsEntry("exchange.name", "amq.default")
                .containsEntry("queue.name", "orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {JMS + " out.orders.destination={aggregateType}", DEFAULT_EXCHANGE})
    void anUnknownQueueFailsTheDeployment(String settings) {
        assertThat(new ChannelPlanner(facts(settings, WAR)).plan().problems())
                .singleElement()
                .asString()
                .contains("Configure the channel 'mp.messaging.incoming.orders-loopback.*'");
    }

    /** Such a channel relies on the defaults of the keys that it omits. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                JMS + " out.orders.destination-type=topic in.orders-loopback.connector=outbox-jms",
                JMS + " MP_MESSAGING_INCOMING_ORDERS_LOOPBACK_CONNECTOR=outbox-jms",
                JMS + " in.orders-loopback.connector=outbox-rabbitmq in.orders-loopback.queue.name=orders",
                DEFAULT_EXCHANGE + " in.orders-loopback.connector=outbox-rabbitmq in.orders-loopback.queue.name=orders"
            })
    void aLoopbackWithItsOwnConnectorInheritsNothing(String settings) {
        assertThat(loopback(settings))
                .doesNotContainKeys(
                        "provider-url", "username", "destination", "destination-type", "virtual-host", "exchange.name");
    }

    /** A subscription would be a new entry in the application's recorded contract. */
    @ParameterizedTest
    @ValueSource(strings = {JMS + " out.orders.destination-type=topic", DEFAULT_EXCHANGE})
    void aDisabledLoopbackInheritsNothing(String settings) {
        assertThat(loopback(settings + " in.orders-loopback.enabled=false")).containsOnlyKeys("enabled");
    }

    private static Map<String, String> loopback(String settings) {
        Map<String, String> attributes = loopback(facts(settings, WAR));
        assertThat(loopback(facts(settings, BARE)))
                .as("without Reactive Messaging")
                .isEqualTo(attributes);
        return attributes;
    }

    private static Map<String, String> loopback(DeploymentFacts facts) {
        return MessagingKeysTest.deploy(facts)
                .consumers()
                .get(0)
                .incoming()
                .orElseThrow()
                .properties()
                .attributes();
    }

    private static DeploymentFacts facts(String settings, MessagingSupport support) {
        return MessagingKeysTest.facts(
                MessagingKeysTest.config(MessagingKeysTest.settings("outbox.channels=orders " + settings)),
                List.of("orders"),
                Map.of(),
                support);
    }
}
