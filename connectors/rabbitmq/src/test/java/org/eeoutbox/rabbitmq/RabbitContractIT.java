package org.eeoutbox.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.GetResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.lab.RabbitMqBroker;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.testing.broker.Arrival;
import org.eeoutbox.testing.broker.BrokerContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The broker contract, and what else needs the relay. */
class RabbitContractIT extends BrokerContract {

    private static final int MAX_BYTES = 1 << 20;
    private static RabbitMqBroker broker;

    private final Admin admin = new Admin(broker);
    private final Map<String, List<Arrival>> arrived = new HashMap<>();

    @BeforeAll
    static void startRabbit() {
        broker = RabbitMqBroker.startIn(null, "max_message_size = " + MAX_BYTES);
    }

    @AfterAll
    static void stopRabbit() {
        broker.close();
    }

    @Test
    void anUnroutableEventIsSettledOnlyOnceAQueueIsBound() throws Exception {
        settings.put("mp.messaging.outgoing.unbound.exchange.name", "things");
        settings.put("outbox.attempts.max", "1");
        UUID id = append("unbound", "a", new byte[1], null);
        start("unbound");
        pollUntil(() -> failures.size() >= 3);
        assertThat(acks()).isZero();
        assertThat(failures)
                .anySatisfy(failure -> assertThat(failure)
                        .hasMessageContaining("no queue for the routing key 'thing' on the exchange 'things'"));

        createDestination("bound");
        admin.run(channel -> channel.queueBind("bound", "things", "thing"));
        awaitDrained();

        assertThat(arrivals("bound")).extracting(Arrival::id).containsOnly(id.toString());
    }

    @Test
    void oversizedEventsCostOthersNeitherAnAttemptNorADuplicate() throws Exception {
        settings.put("mp.messaging.outgoing.mixed.confirm-timeout", "1min");
        settings.put("outbox.attempts.max", "1");
        appendRound("mixed", 1);
        UUID first = appendOversized("mixed", "large-1");
        appendRound("mixed", 2);
        UUID second = appendOversized("mixed", "large-2");
        createDestination("mixed");
        start("mixed");
        awaitDrained();

        assertThat(quarantined()).containsOnly(first.toString(), second.toString());
        assertThat(failures)
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure).hasMessageContaining("max size"));
        assertThat(arrivals("mixed")).hasSize(2 * AGGREGATES);
    }

    @Override
    protected Map<String, String> attributes(String channel) {
        return Map.of(
                "connector",
                "outbox-rabbitmq",
                "uri",
                broker.uri(),
                "exchange.name",
                "amq.default",
                "confirm-timeout",
                "5s");
    }

    @Override
    protected Map<String, String> wrongCredentials() {
        return Map.of("password", "wrong");
    }

    @Override
    protected Optional<String> templateAttribute() {
        return Optional.of(DestinationTemplate.ATTRIBUTE);
    }

    @Override
    protected void createDestination(String name) throws Exception {
        admin.createQueue(name, Map.of("x-queue-type", "quorum"));
        broker.syncQueueRegistry();
    }

    @Override
    protected void freezeBroker() {
        broker.freeze();
    }

    @Override
    protected void killBroker() {
        broker.kill();
    }

    @Override
    protected void startBroker() {
        broker.start();
    }

    @Override
    protected UUID appendOversized(String channel, String aggregate) throws Exception {
        return append(channel, aggregate, new byte[MAX_BYTES + 1], null);
    }

    /** RabbitMQ wants a list in this header, and closes the channel while other messages are in flight. */
    @Override
    protected UUID appendRefused(String channel, String aggregate) throws Exception {
        return append(channel, aggregate, new byte[1], "{\"CC\":\"text\"}");
    }

    @Override
    protected List<Arrival> arrivals(String destination) throws Exception {
        List<Arrival> all = arrived.computeIfAbsent(destination, name -> new ArrayList<>());
        for (GetResponse message : admin.drain(destination)) {
            Map<String, String> attributes = new HashMap<>();
            Map<String, String> headers = new HashMap<>();
            message.getProps()
                    .getHeaders()
                    .forEach((name, value) -> (name.startsWith("ce_") ? attributes : headers)
                            .put(name.replaceFirst("^ce_", ""), value.toString()));
            assertThat(message.getProps().getDeliveryMode()).as("persistent").isEqualTo(2);
            assertThat(message.getProps().getMessageId()).isEqualTo(attributes.get("id"));
            all.add(new Arrival(
                    attributes.get("partitionkey"),
                    attributes,
                    headers,
                    message.getProps().getContentType() == null ? null : message.getBody()));
        }
        return all;
    }
}
