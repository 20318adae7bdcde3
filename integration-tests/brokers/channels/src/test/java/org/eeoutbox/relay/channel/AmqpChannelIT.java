package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.reactive.messaging.amqp.AmqpConnector;
import io.vertx.amqp.AmqpClient;
import io.vertx.amqp.AmqpClientOptions;
import io.vertx.amqp.AmqpMessage;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.message.Message;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorLiteral;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.nodes.OneInstance;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.testing.broker.Arrival;
import org.eeoutbox.testing.broker.BrokerContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Over SmallRye's AMQP 1.0 connector, with Artemis. */
@Tag("guards-only")
class AmqpChannelIT extends BrokerContract {

    private static final Map<String, List<Arrival>> ARRIVALS = new ConcurrentHashMap<>();

    private static ArtemisBroker broker;
    private static AmqpClient client;

    @BeforeAll
    static void start() {
        broker = new ArtemisBroker(
                System.getProperty("java.class.path"),
                List.of(RejectingPlugin.class.getName()),
                List.of("small", "rejecting", "neighbour", "unsettled", "undetected", "unexplained"));
        client = AmqpClient.create(new AmqpClientOptions().setHost("127.0.0.1").setPort(broker.port()));
    }

    @AfterAll
    static void close() {
        client.close().toCompletionStage().toCompletableFuture().join();
        broker.close();
    }

    @Override
    protected Map<String, String> attributes(String channel) {
        return Map.ofEntries(
                Map.entry("connector", "smallrye-amqp"),
                Map.entry("host", "127.0.0.1"),
                Map.entry("port", Integer.toString(broker.port())),
                Map.entry("duplicate-detection", "true"),
                Map.entry("retry-on-fail-attempts", "1"),
                Map.entry("retry-on-fail-interval", "1"),
                Map.entry("reconnect-interval", "1"),
                Map.entry("credit-retrieval-period", "100"),
                Map.entry("health-enabled", "false"),
                Map.entry("tracing-enabled", "false"));
    }

    /** The broker refuses each event with the words that it has for an invalid one, until somebody reads. */
    @Test
    void aQueueWithoutRoomQuarantinesNothing() throws Exception {
        start("small");
        appendRound("small", 1);
        awaitPause();
        awaitPause();
        arrivals("small");
        awaitDrained();
        assertDelivered("small", 1);
        assertThat(container()
                        .select(AmqpConnector.class, ConnectorLiteral.of("smallrye-amqp"))
                        .get()
                        .getClients())
                .as("connections")
                .hasSizeLessThanOrEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"unsettled, true", "undetected, false"})
    @Tag("guard")
    void anAckThatIsNeverSettledCausesADuplicateUnlessArtemisDetectsIt(String channel, boolean detection)
            throws Exception {
        settings.put("mp.messaging.outgoing." + channel + ".duplicate-detection", Boolean.toString(detection));
        String id = append(channel, "a", new byte[1], null).toString();
        discardSettlements(true);
        start(channel);
        pollUntil(() -> acks() > 0);
        stopApplication();
        discardSettlements(false);
        start(channel);
        awaitDrained();
        int sent = acks();
        String last = append(channel, "b", new byte[1], null).toString();
        awaitDrained();

        eventually().until(() -> arrivals(channel).stream().map(Arrival::id).anyMatch(last::equals));
        assertThat(sent).isGreaterThan(1);
        assertThat(arrivals(channel))
                .filteredOn(arrival -> arrival.id().equals(id))
                .hasSize(detection ? 1 : sent);
    }

    /** Artemis gives the same condition when its disk fails or it shuts down. */
    @Test
    @Tag("guard")
    void anUnexplainedRejectionOfEveryEventQuarantinesNothing() throws Exception {
        append("unexplained", "a", new byte[1], "{\"refuse\":\"yes\"}");
        start("unexplained");
        pollUntil(() -> failures.size() >= 3 || !quarantined().isEmpty());

        assertThat(quarantined()).isEmpty();
    }

    /** The application's own channels, beside the outbox. */
    @OneInstance
    public static class Neighbour {
        final List<String> received = new CopyOnWriteArrayList<>();

        @Inject
        @Channel("own-out")
        Emitter<String> emitter;

        @Incoming("own-in")
        public void receive(String text) {
            received.add(text);
        }
    }

    @Test
    void aRejectedEventLeavesTheApplicationsOtherChannelsRunning() throws Exception {
        attributes("neighbour").forEach((key, value) -> {
            settings.put("mp.messaging.outgoing.own-out." + key, value);
            settings.put("mp.messaging.incoming.own-in." + key, value);
        });
        settings.put("mp.messaging.outgoing.own-out.address", "neighbour");
        settings.put("mp.messaging.incoming.own-in.address", "neighbour");
        start("rejecting", Neighbour.class);
        appendRefused("rejecting", "rejected");
        awaitDrained();
        appendRound("rejecting", 1);
        awaitDrained();

        Neighbour neighbour = container().select(Neighbour.class).get();
        assertThat(neighbour.emitter.isCancelled()).isFalse();
        neighbour.emitter.send("still running");
        eventually().until(() -> neighbour.received.contains("still running"));
    }

    @Override
    protected Map<String, String> wrongCredentials() {
        return Map.of("username", ArtemisBroker.USER, "password", "wrong");
    }

    @Override
    protected void createDestination(String name) {
        broker.createQueue(name);
    }

    @Override
    protected Optional<String> templateAttribute() {
        return Optional.of(DestinationTemplate.ATTRIBUTE);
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

    /** Artemis stores a body of any size, but the headers must fit into its journal's buffer. */
    @Override
    protected UUID appendOversized(String channel, String aggregate) throws SQLException {
        return append(channel, aggregate, new byte[1], "{\"large\":\"" + "x".repeat(600_000) + "\"}");
    }

    /** From the first call on a consumer takes what comes. */
    @Override
    protected List<Arrival> arrivals(String channel) {
        return List.copyOf(ARRIVALS.computeIfAbsent(channel, AmqpChannelIT::consume));
    }

    private static List<Arrival> consume(String channel) {
        List<Arrival> arrivals = new CopyOnWriteArrayList<>();
        client.connect()
                .compose(connection -> connection.createReceiver(channel))
                .onSuccess(receiver -> receiver.handler(message -> arrivals.add(arrival(message))))
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        return arrivals;
    }

    private static Arrival arrival(AmqpMessage delivered) {
        Message message = delivered.unwrap();
        Map<String, String> attributes = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        message.getApplicationProperties().getValue().forEach((name, value) -> {
            // The CloudEvents binding allows both separators, and prefers the underscore.
            if (name.startsWith("cloudEvents_")) {
                attributes.put(name.substring("cloudEvents_".length()), value.toString());
            } else if (name.startsWith("cloudEvents:")) {
                attributes.putIfAbsent(name.substring("cloudEvents:".length()), value.toString());
            } else {
                headers.put(name, value.toString());
            }
        });
        byte[] payload = message.getBody() instanceof Data data ? bytes(data) : null;
        return new Arrival(message.getGroupId(), attributes, headers, payload);
    }

    private static byte[] bytes(Data data) {
        byte[] bytes = new byte[data.getValue().getLength()];
        data.getValue().asByteBuffer().get(bytes);
        return bytes;
    }
}
