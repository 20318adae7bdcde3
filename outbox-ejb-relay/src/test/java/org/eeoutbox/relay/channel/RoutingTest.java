package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.qpid.proton.message.Message;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.relay.kafka.KafkaConsumerBinding;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.spi.broker.ConsumerBinding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutingTest {

    private static final String OWN = "mp.messaging.outgoing.orders.";
    private static final String TEMPLATE = OWN + "destination-template";

    private final AtomicLong clock = new AtomicLong();
    private final List<OutboxEvent> sent = new ArrayList<>();
    private final List<CompletableFuture<Void>> responses = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "shop.{aggregateType}.{eventType}, order, shop.order.order.placed",
        "{AGGREGATE_TYPE}{ type }, order, orderorder.placed",
        "shop.{aggregate-type}, a::b/*#$1{type}, shop.a__b____1_type_",
        "shop.{aggregatetype}, é🎉, shop.__",
        "shop, order, shop"
    })
    void valuesAreInsertedAsPlainNames(String template, String aggregateType, String expected) {
        BoundChannel channel = Configured.bound(TEMPLATE, template);
        assertThat(channel.destination(event(aggregateType, "{}")))
                .isEqualTo(expected)
                .matches(channel.template().orElseThrow().regex());
    }

    @ParameterizedTest
    @CsvSource({
        "smallrye-kafka, destination-template, a.{id}, {aggregateType} and {eventType}",
        "smallrye-kafka, destination-template, a.{type, {aggregateType} and {eventType}",
        "smallrye-kafka, destination-template, a.${type}, without $",
        "smallrye-kafka, topic, a.${aggregateType}, without $",
        "outbox-rabbitmq, routing-key, a.${eventType}, without $",
        "outbox-jms, destination, a.${event-type}, without $",
        "smallrye-kafka, destination-template, a/{type}, a topic name",
        "smallrye-kafka, topic, a.{type}, destination-template",
        "liberty-kafka, topic, orders, unset",
        "smallrye-amqp, address, orders, unset",
        "smallrye-amqp, use-anonymous-sender, false, only one address",
        "smallrye-amqp, duplicate-detection, maybe, true or false",
        "any, connector, smallrye-rabbitmq, outbox-rabbitmq",
        "any, connector, smallrye-jms, never nacks",
        "any, connector, smallrye-mqtt, at any QoS",
        "any, connector, outbox-jms, Add the dependency"
    })
    void aWrongSettingNamesItsKeyAndTheFix(String connector, String attribute, String value, String fix) {
        assertThatThrownBy(() ->
                        Configured.bound(OWN + "connector", connector, TEMPLATE, "a.{type}", OWN + attribute, value))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(OWN + attribute, fix);
    }

    @Test
    void aDestinationGetsOneEventAtATimeUntilItAcks() {
        CircuitBreakers destinations = destinations("shop.{aggregateType}");
        assertThat(send(destinations, "missing")).isNotDone();
        clock.addAndGet(CircuitBreakers.TRIAL_WAIT.toNanos());
        assertThat(send(destinations, "missing")).isCompletedExceptionally();
        responses.get(0).completeExceptionally(new UnknownTopicOrPartitionException());
        assertThat(send(destinations, "missing")).isCompletedExceptionally();
        assertThat(send(destinations, "other")).isNotDone();

        clock.addAndGet(CircuitBreakers.TRIAL_WAIT.toNanos());
        assertThat(send(destinations, "missing")).isNotDone();
        assertThat(send(destinations, "missing")).isCompletedExceptionally();
        responses.get(2).complete(null);
        assertThat(send(destinations, "missing")).isNotDone();
        responses.get(3).completeExceptionally(new IOException("An outage leaves the destination available."));
        assertThat(send(destinations, "missing")).isNotDone();
        assertThat(send(destinations, "missing")).isNotDone();
    }

    @Test
    void aLostTrialIsRepeated() {
        CircuitBreakers destinations = destinations("shop.{aggregateType}");
        assertThat(send(destinations, "order")).isNotDone();
        clock.addAndGet(Configured.bound().deliveryTimeout().toNanos());
        assertThat(send(destinations, "order")).isNotDone();
    }

    @Test
    void thePredecessorIsOmittedOnlyIfItMayHaveGoneElsewhere() {
        assertThat(send(destinations("shop.{aggregateType}"), "order")).isNotDone();
        assertThat(send(destinations("shop.{eventType}"), "order")).isNotDone();
        assertThat(sent)
                .extracting(OutboxEvent::previousSequence)
                .containsExactly(OptionalLong.of(1), OptionalLong.empty());
    }

    @Test
    void theLoopbackChannelSubscribesOnlyToAPatternWithAPrefix() {
        Map<String, String> incoming = loopback("smallrye-kafka", "shop.{type}").orElseThrow();
        assertThat(incoming).containsEntry("pattern", "true");
        assertThat("shop.order.placed").matches(incoming.get("topic"));
        assertThat("shopping").doesNotMatch(incoming.get("topic"));
        assertThat(loopback("smallrye-kafka", "{type}.shop")).isEmpty();
        assertThat(loopback("liberty-kafka", "shop.{type}")).isEmpty();
        assertThat(loopback("liberty-kafka", "shop").orElseThrow()).containsEntry("topic", "shop");
    }

    @Test
    void onlyARetryRepeatsTheDeduplicationId() {
        CloudEventAttributes first = new CloudEventAttributes("/shop");
        CloudEventAttributes replay = first.forReplay();
        OutboxEvent event = event("order", "{}");
        assertThat(first.deduplicationId(event)).isEqualTo(first.deduplicationId(event("order", "{}")));
        assertThat(List.of(
                        first.deduplicationId(event),
                        first.deduplicationId(event("order", "{\"repaired\":1}")),
                        replay.deduplicationId(event),
                        replay.deduplicationId(event)))
                .doesNotHaveDuplicates();
    }

    @Test
    void amqpAttributesCanHaveNamesThatJmsAllows() {
        Message message =
                (Message) Configured.bound(OWN + "connector", "smallrye-amqp", OWN + "jms-compatible-names", "Yes")
                        .message(event("order", "{}"), new CloudEventAttributes("/shop"));
        assertThat(message.getApplicationProperties().getValue().keySet())
                .contains("cloudEvents_id")
                .allMatch(name -> name.matches("cloudEvents_[a-z]+"));
    }

    private static Optional<Map<String, String>> loopback(String connector, String template) {
        return new KafkaConsumerBinding()
                .loopback(new ConsumerBinding.Settings(
                        "orders", connector, Map.of("destination-template", template), name -> Map.of()));
    }

    private CircuitBreakers destinations(String template) {
        BoundChannel channel = Configured.bound(TEMPLATE, template);
        return new CircuitBreakers(channel, channel.template().orElseThrow(), clock::get);
    }

    private CompletionStage<Void> send(CircuitBreakers destinations, String aggregateType) {
        return destinations.send(event(aggregateType, "{}"), event -> {
            CompletableFuture<Void> response = new CompletableFuture<>();
            sent.add(event);
            responses.add(response);
            return response;
        });
    }

    private static OutboxEvent event(String aggregateType, String json) {
        OutboxMessage message = OutboxMessage.about(aggregateType, "1")
                .type("order.placed")
                .channel("orders")
                .json(json)
                .build();
        return new OutboxEvent(new UUID(0, 1), message, OptionalLong.of(2), OptionalLong.of(1), Instant.EPOCH, 0, 1);
    }
}
