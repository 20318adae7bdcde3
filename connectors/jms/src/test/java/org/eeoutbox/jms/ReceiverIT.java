package org.eeoutbox.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.event.Startup;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.StreamMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.lab.ArtemisBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An incoming channel on Artemis, whose subscriber requests without limit. A text such as "a2" is of the group "a". */
@Tag("smoke")
class ReceiverIT {
    private static ArtemisBroker broker;

    private final String queue = UUID.randomUUID().toString();
    private final JmsConnector connector = new JmsConnector();
    private final Queue<ReceivedMessage> received = new ConcurrentLinkedQueue<>();

    private interface Work {
        void run(JMSContext context) throws JMSException;
    }

    @BeforeAll
    static void startBroker() {
        broker = new ArtemisBroker();
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @BeforeEach
    void createQueue() {
        broker.createQueue(queue);
    }

    @AfterEach
    void close() {
        connector.close();
    }

    /** After an outage at the first start, the sender can connect before the receiver does. */
    @Test
    @Tag("guard")
    void theApplicationsOwnTopicKeepsWhatIsPublishedBeforeItsReceiverConnects() {
        Map<String, String> topic = Map.of("destination", "topic", "destination-type", "topic");
        var outgoing = connector.getSubscriberBuilder(config("orders", topic));
        var incoming = connector.getPublisherBuilder(config("orders-loopback", topic));
        List<String> texts = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
        Queue<String> acked = new ConcurrentLinkedQueue<>();

        publish(
                outgoing,
                texts.stream().map(text -> event("topic", text, acked)).toList());
        await().atMost(Duration.ofMinutes(1)).until(() -> acked.size() == texts.size());
        connector.applicationStarted(new Startup());
        incoming.forEach(message -> received.add((ReceivedMessage) message)).run();

        for (String text : texts) {
            ReceivedMessage message = next();
            assertThat(message.getPayload()).isEqualTo(text.getBytes(UTF_8));
            message.ack();
        }
    }

    @SuppressWarnings("unchecked")
    private static <M> void publish(SubscriberBuilder<M, Void> channel, List<?> messages) {
        ReactiveStreams.concat(
                        ReactiveStreams.fromIterable((List<M>) messages),
                        ReactiveStreams.fromCompletionStage(new CompletableFuture<M>()))
                .to(channel)
                .run();
    }

    private static Object event(String destination, String text, Queue<String> acked) {
        OutboxMessage content =
                OutboxMessage.about("order", "1").type("placed").json(text).build();
        return org.eclipse.microprofile.reactive.messaging.Message.of(
                new OutgoingEvent(destination, Map.of(), content, null), () -> {
                    acked.add(text);
                    return CompletableFuture.completedFuture(null);
                });
    }

    @Test
    void aCommitNeverPassesAnUnackedMessage() throws Exception {
        send("a1", "b1", "a2", "c1");
        subscribe(Map.of("max-unacked", "10"));
        List<ReceivedMessage> messages = take("a1", "b1", "a2", "c1");

        messages.subList(0, 3).forEach(ReceivedMessage::ack);
        messages.get(0).ack();
        connector.close();

        assertThat(remaining()).containsExactly("a1", "b1", "a2", "c1");
    }

    @Test
    void closingWaitsForTheLastAckAndCommits() throws Exception {
        send("a1", "a2", "a3");
        subscribe(Map.of());
        take("a1").get(0).ack();
        ReceivedMessage running = take("a2").get(0);

        Thread closing = new Thread(connector::close);
        closing.start();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !closing.isAlive() || closing.getState() == Thread.State.TIMED_WAITING);
        running.ack();
        closing.join();

        assertThat(remaining()).containsExactly("a3");
    }

    /** The connector closes only when the whole application has stopped, which may take long. */
    @Test
    void aStoppingSubscriberLeavesItsGroupsToOthersAfterItsLastCommit() throws Exception {
        send("a1", "a2");
        subscribe(Map.of());
        ReceivedMessage running = take("a1").get(0);

        CompletableFuture<?> drained = running.transaction().drainForStop().toCompletableFuture();
        running.ack();
        drained.get(1, TimeUnit.MINUTES);

        run(context -> assertThat(context.createConsumer(context.createQueue(queue))
                        .receiveBody(String.class, Duration.ofMinutes(1).toMillis()))
                .isEqualTo("a2"));
        assertThat(received).isEmpty();
    }

    @Test
    void aHeldSuccessorFollowsTheRedelivery() throws Exception {
        send("a1", "a2", "b1");
        subscribe(Map.of("max-unacked", "10", "hold-successors", "true"));
        List<ReceivedMessage> messages = take("a1", "b1");

        messages.get(0).nack(new IllegalStateException());
        messages.get(1).ack();

        Stream.of("a1", "a2", "b1").forEach(text -> take(text).get(0).ack());
        connector.close();
        assertThat(remaining()).isEmpty();
    }

    @Test
    void lateAcksFromBeforeAnOutageCommitNothing() throws Exception {
        send("a1", "a2", "b1");
        subscribe(Map.of("max-unacked", "10"));
        List<ReceivedMessage> before = take("a1", "a2", "b1");

        broker.kill();
        broker.start();
        take("a1", "a2", "b1");
        before.forEach(ReceivedMessage::ack);
        connector.close();

        assertThat(remaining()).containsExactly("a1", "a2", "b1");
    }

    @Test
    void aForeignMessageKeepsItsBodyAndHeaders() throws Exception {
        run(context -> {
            MapMessage map = context.createMapMessage();
            map.setString("city", "Zürich");
            map.setIntProperty("count", 7);
            map.setStringProperty("x_HYPHEN_region", "north");
            map.setStringProperty("ce_id", "1");
            map.setStringProperty("ce_tenant", "t");
            map.setJMSCorrelationID("c-1");
            StreamMessage stream = context.createStreamMessage();
            for (Object value : new Object[] {1L, 0.1f, Double.NaN, true, null, 'c', new byte[] {-1, 0}}) {
                stream.writeObject(value);
            }
            context.createProducer().send(context.createQueue(queue), map).send(context.createQueue(queue), stream);
        });
        subscribe(Map.of("max-unacked", "10"));

        ReceivedMessage map = next();
        assertThat((byte[]) map.getPayload()).asString(UTF_8).isEqualTo("{\"city\":\"Zürich\"}");
        assertThat(map.attributes()).isEqualTo(Map.of("id", "1", "tenant", "t"));
        assertThat(map.headers())
                .containsAllEntriesOf(Map.of("count", "7", "x-region", "north", "JMSCorrelationID", "c-1"))
                .containsKeys("JMSMessageID", "ce_id")
                .allSatisfy((name, value) -> assertThat(map.header(name)).contains(value));
        assertThat((byte[]) next().getPayload()).asString(UTF_8).isEqualTo("[1,0.1,\"NaN\",true,null,\"c\",\"/wA=\"]");
    }

    private void subscribe(Map<String, String> attributes) {
        connector.applicationStarted(new Startup());
        connector
                .getPublisherBuilder(config(queue, attributes))
                .forEach(message -> received.add((ReceivedMessage) message))
                .run();
    }

    private static Config config(String channel, Map<String, String> attributes) {
        return new SmallRyeConfigBuilder()
                .withDefaultValues(ArtemisIT.connection(broker.url()))
                .withDefaultValues(attributes)
                .withDefaultValue("channel-name", channel)
                .build();
    }

    private ReceivedMessage next() {
        await().atMost(Duration.ofMinutes(1)).until(() -> !received.isEmpty());
        return received.remove();
    }

    private List<ReceivedMessage> take(String... expected) {
        List<ReceivedMessage> messages =
                Stream.generate(this::next).limit(expected.length).toList();
        assertThat(messages).map(message -> (String) message.getPayload()).containsExactly(expected);
        return messages;
    }

    private void send(String... texts) throws JMSException {
        run(context -> {
            for (String text : texts) {
                context.createProducer()
                        .setProperty("JMSXGroupID", text.substring(0, 1))
                        .send(context.createQueue(queue), text);
            }
        });
    }

    private List<String> remaining() throws JMSException {
        List<String> texts = new ArrayList<>();
        run(context -> {
            Enumeration<?> messages =
                    context.createBrowser(context.createQueue(queue)).getEnumeration();
            while (messages.hasMoreElements()) {
                texts.add(((Message) messages.nextElement()).getBody(String.class));
            }
        });
        return texts;
    }

    private static void run(Work work) throws JMSException {
        try (var factory = new ActiveMQConnectionFactory(broker.url());
                JMSContext context = factory.createContext()) {
            work.run(context);
        }
    }
}
