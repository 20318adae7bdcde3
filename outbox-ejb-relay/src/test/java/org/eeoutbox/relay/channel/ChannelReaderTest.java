package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChannelReaderTest {

    private static final String OWN = "mp.messaging.outgoing.orders.";
    private static final String SHARED = "mp.messaging.connector.smallrye-kafka.";

    private static final OutboxEvent EVENT = new OutboxEvent(
            new UUID(0, 1),
            OutboxMessage.about("order", "42").type("t").channel("orders").build(),
            OptionalLong.of(1),
            OptionalLong.of(0),
            Instant.EPOCH,
            0,
            1);

    private final List<String> warnings = new ArrayList<>();
    private final Map<String, Map<String, Object>> maps = new HashMap<>();

    private Map<String, Object> map(String identifier) {
        return maps.getOrDefault(identifier, Map.of());
    }

    private ChannelSettings read(Config config) {
        return new ChannelReader(config, this::map, warnings::add).read("orders");
    }

    private void readWithoutDefaults(Config config) {
        new ChannelReader(config, this::map, warnings::add, connector -> false).read("orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"smallrye-kafka", "liberty-kafka"})
    void needsOnlyTheConnectorAndTheBroker(String connector) {
        Config config = Configured.with(
                OWN + "connector", connector, OWN + "bootstrap.servers", "kafka:9092", "outbox.relay.workers", "16");

        assertThat(read(config).properties(config).value("acks")).hasValue("all");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"TOPSECRET\"", "\"TOPSECRET\n\";", "\"a\"TOPSECRET\";"})
    void aMalformedLoginIsRejectedWithoutItsPassword(String password) {
        Config config = Configured.channel(OWN + "sasl.jaas.config", "Login required password=" + password);

        assertThatThrownBy(() -> read(config))
                .hasMessageStartingWith("'" + OWN + "sasl.jaas.config' is malformed")
                .hasMessageNotContaining("TOPSECRET")
                .hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "default-kafka-broker"})
    void aMapOverridesADefault(String identifier) {
        Config config = Configured.with(OWN + "connector", "smallrye-kafka");
        maps.put(identifier, Map.of("batch.size", 4096));
        assertThat(read(config).properties(config).value("batch.size")).hasValue("4096");

        maps.put(identifier, Map.of("acks", 1));
        assertThatThrownBy(() -> read(config)).hasMessageStartingWith("'acks' in the map");
    }

    @Test
    void suppliesNoBatchSizeThatMayExceedTheClientsMemory() {
        assertThat(read(Configured.channel()).defaults()).containsEntry("batch.size", "131072");
        assertThat(read(Configured.channel(SHARED + "buffer.memory", "65536")).defaults())
                .doesNotContainKey("batch.size");
    }

    @Test
    void switchesTheAmqpConnectorsTracingOff() {
        assertThat(read(Configured.with(OWN + "connector", "smallrye-amqp")).defaults())
                .containsEntry("tracing-enabled", "false");
    }

    @ParameterizedTest
    @CsvSource({"value.serializer, org.apache.kafka.common.serialization.ByteArraySerializer", "acks, all"})
    void demandsWhatCannotBeSupplied(String attribute, String required) {
        assertThatThrownBy(() -> readWithoutDefaults(Configured.channel(OWN + attribute, "")))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageStartingWith("'" + OWN + attribute + "' is ")
                .hasMessageContaining("must be " + required);
    }

    @Test
    void acceptsAChannelThatIsAsItShouldBe() {
        ChannelSettings settings = read(Configured.channel());
        assertThat(settings.name()).isEqualTo("orders");
        assertThat(settings.connector()).isEqualTo("smallrye-kafka");
        assertThat(settings.deliveryTimeout()).isEqualTo(Duration.ofMinutes(2));
        assertThat(topic(settings)).isEqualTo("orders");
        assertThat(warnings).isEmpty();
    }

    @Test
    void readsTopicAndDeliveryTimeout() {
        ChannelSettings settings =
                read(Configured.channel(OWN + "topic", "shop.orders", OWN + "delivery.timeout.ms", "30000"));
        assertThat(topic(settings)).isEqualTo("shop.orders");
        assertThat(settings.deliveryTimeout()).isEqualTo(Duration.ofSeconds(30));
    }

    /** As SmallRye has it. */
    @Test
    void aNameWithADotStandsInQuotes() {
        String key = "mp.messaging.outgoing.\"shop.orders\".";
        Config config = Configured.with(key + "connector", "smallrye-amqp", key + "tracing-enabled", "false");
        assertThat(new ChannelReader(config, this::map, warnings::add)
                        .read("shop.orders")
                        .name())
                .isEqualTo("shop.orders");
        assertThatThrownBy(() -> new ChannelReader(config, this::map, warnings::add).read("shop.payments"))
                .hasMessageContaining("set 'mp.messaging.outgoing.\"shop.payments\".connector'");
    }

    private static String topic(ChannelSettings settings) {
        return ((ProducerRecord<?, ?>) settings.bound().message(EVENT, new CloudEventAttributes("/shop"))).topic();
    }

    @Test
    void readsWhatIsSetForTheWholeConnector() {
        Config config = Configured.channel(
                OWN + "acks",
                "",
                SHARED + "acks",
                "-1",
                OWN + "value.serializer",
                "",
                SHARED + "value.serializer",
                "org.apache.kafka.common.serialization.ByteArraySerializer",
                SHARED + "delivery.timeout.ms",
                "20000");
        assertThat(read(config).deliveryTimeout()).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void prefersWhatIsSetForTheChannel() {
        Config config = Configured.channel(SHARED + "acks", "1", SHARED + "topic", "shared", OWN + "topic", "own");
        assertThat(topic(read(config))).isEqualTo("own");
    }

    @ParameterizedTest
    @CsvSource({
        "value.serializer, org.apache.kafka.common.serialization.StringSerializer, must be",
        "key.serializer, org.apache.kafka.common.serialization.LongSerializer, StringSerializer",
        "acks, 1, must be all",
        "acks, 0, must be all",
        "enable.idempotence, false, must be true",
        "waitForWriteCompletion, false, must be true",
        "retries, 0, above 0",
        "transactional.id, shop, must be unset",
        "partitioner.ignore.keys, true, must be false",
        "partitioner.class, org.apache.kafka.clients.producer.RoundRobinPartitioner, a key-based partitioner",
        "max.in.flight.requests.per.connection, 6, 5 or less",
        "delivery.timeout.ms, soon, a whole number",
        "max-inflight-messages, lots, a whole number",
    })
    void refusesWhatLosesOrInvertsEvents(String attribute, String value, String rule) {
        assertThatThrownBy(() -> read(Configured.channel(OWN + attribute, value)))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageStartingWith("'" + OWN + attribute + "' is ")
                .hasMessageContaining(rule);
    }

    @ParameterizedTest
    @CsvSource({"orders, ''", "default-kafka-broker, ''", "mine, mine"})
    void checksConfigurationMaps(String identifier, String named) {
        maps.put(identifier, Map.of("enable.idempotence", false));
        assertThatThrownBy(() -> read(Configured.channel(OWN + "kafka-configuration", named)))
                .hasMessageStartingWith(
                        "'enable.idempotence' in the map @Identifier(\"" + identifier + "\") is 'false'");
    }

    @Test
    void prefersKeysToTheChannelsMapAndThatToTheDefaultMap() {
        maps.put("orders", Map.of("acks", "1", "topic", "own"));
        maps.put("default-kafka-broker", Map.of("topic", "shared", "delivery.timeout.ms", 300_000));
        ChannelSettings settings = read(Configured.channel());
        assertThat(topic(settings)).isEqualTo("own");
        assertThat(settings.deliveryTimeout()).isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void namesTheSharedKeyWhenThatIsTheWrongOne() {
        assertThatThrownBy(() -> read(Configured.channel(SHARED + "retries", "0")))
                .hasMessageStartingWith("'" + SHARED + "retries' is '0'");
    }

    @Test
    void acceptsTheDefaultAcksOfAConnectorThatLeavesThemToTheClient() {
        assertThat(read(Configured.channel(OWN + "connector", "liberty-kafka", OWN + "acks", ""))
                        .connector())
                .isEqualTo("liberty-kafka");
    }

    /** Liberty's connector calls Kafka's client on the relay's thread. */
    @Test
    void warnsOfAClientThatStopsTheRelayForLong() {
        read(Configured.channel(OWN + "connector", "liberty-kafka", OWN + "max.block.ms", "5000"));
        assertThat(warnings).isEmpty();
        readWithoutDefaults(Configured.channel(OWN + "connector", "liberty-kafka"));
        assertThat(warnings).singleElement().asString().startsWith("'" + OWN + "max.block.ms' is 60000");
    }

    /** Payara lists a variable as it is written, and Reactive Messaging looks for keys. */
    @Test
    void refusesAChannelThatReactiveMessagingDoesNotFind() {
        Config config = Configured.with(
                List.of(new Configured.Variable("MP_MESSAGING_OUTGOING_ORDERS_CONNECTOR", "smallrye-kafka")));
        assertThat(read(config).connector()).isEqualTo("smallrye-kafka");
        assertThatThrownBy(() -> readWithoutDefaults(config))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining(
                        "'mp.messaging.outgoing.orders.connector' is set only by an environment variable");
    }

    @Test
    void refusesAChannelWithoutAConnector() {
        assertThatThrownBy(() -> read(Configured.with()))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("set 'mp.messaging.outgoing.orders.connector'");
    }

    @Test
    void refusesConnectorsWhoseConfirmationsAreNotKnown() {
        assertThatThrownBy(() -> read(Configured.channel(OWN + "connector", "smallrye-in-memory")))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessage("'mp.messaging.outgoing.orders.connector' is 'smallrye-in-memory';"
                        + " it must be a connector for Kafka or AMQP 1.0.");
    }

    @Test
    void waitsAsLongAsAnAmqpConnectorTries() {
        assertThat(read(Configured.channel(OWN + "connector", "smallrye-amqp")).deliveryTimeout())
                .isEqualTo(Duration.ofSeconds(37));
        Config quick = Configured.channel(
                OWN + "connector",
                "smallrye-amqp",
                OWN + "retry-on-fail-attempts",
                "1",
                OWN + "retry-on-fail-interval",
                "2");
        assertThat(read(quick).deliveryTimeout()).isEqualTo(Duration.ofSeconds(4));
    }

    @ParameterizedTest
    @CsvSource({"ttl, 1000, must be 0", "cloud-events-type, mine, must be false"})
    void refusesWhatEndsOrAltersEventsOverAmqp(String attribute, String value, String rule) {
        assertThatThrownBy(() -> read(Configured.channel(OWN + "connector", "smallrye-amqp", OWN + attribute, value)))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining(rule);
    }

    @Test
    void warnsOfAWindowSmallerThanWhatTheRelaySends() {
        read(Configured.channel(OWN + "max-inflight-messages", "100"));
        assertThat(warnings).singleElement().asString().contains("'" + OWN + "max-inflight-messages' is 100", "(2000)");
    }

    @Test
    void takesNoLimitForALargeWindow() {
        read(Configured.channel(OWN + "max-inflight-messages", "0"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsOfTheConnectorsOwnWindow() {
        readWithoutDefaults(Configured.channel(OWN + "max-inflight-messages", ""));
        assertThat(warnings).singleElement().asString().contains("is 1024");
        warnings.clear();
        readWithoutDefaults(Configured.channel(OWN + "max-inflight-messages", "", "outbox.relay.workers", "1"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsOfAClientThatWaitsForMore() {
        read(Configured.channel(OWN + "linger.ms", "20"));
        readWithoutDefaults(Configured.channel(OWN + "linger.ms", ""));
        assertThat(warnings)
                .satisfiesExactly(
                        set -> assertThat(set).startsWith("'" + OWN + "linger.ms' is 20: "),
                        byDefault -> assertThat(byDefault).startsWith("'" + OWN + "linger.ms' is 5 by default"));
    }

    @Test
    void warnsOfABrokerThatNobodyNames() {
        read(Configured.channel(OWN + "bootstrap.servers", "", "kafka.bootstrap.servers", "kafka:9092"));
        assertThat(warnings).isEmpty();
        read(Configured.channel(OWN + "bootstrap.servers", "", OWN + "boostrap.servers", "kafka:9092"));
        assertThat(warnings).singleElement().asString().startsWith("'" + OWN + "bootstrap.servers' is not set");
    }
}
