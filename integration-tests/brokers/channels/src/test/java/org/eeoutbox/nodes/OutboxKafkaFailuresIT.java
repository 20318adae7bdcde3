package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.KafkaNodes.awaitState;
import static org.eeoutbox.nodes.KafkaNodes.status;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.nodes.Node.Step;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the consumer of outbox-kafka reports when it cannot receive, and how it recovers. */
class OutboxKafkaFailuresIT {

    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final int LOGIN_PORT = Ports.choose(0);
    private static final AtomicReference<Error> ERROR = new AtomicReference<>();

    @AutoClose
    private static final KafkaBroker BROKER = KafkaBroker.builder()
            .config("group.min.session.timeout.ms", "1000")
            .listener("LOGIN", LOGIN_PORT, LOGIN_PORT)
            .config("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT")
            .config("sasl.enabled.mechanisms", "SCRAM-SHA-256")
            .config("listener.name.login.scram-sha-256.sasl.jaas.config", LOGIN + ";")
            .start();

    @AutoClose
    private final KafkaNodes kafka = new KafkaNodes(BROKER);

    private final List<Step> effects = new CopyOnWriteArrayList<>();

    @AutoClose
    private final LogLines log = new LogLines();

    /** Throws {@link #ERROR} once on the polling thread, and cannot read the key "unreadable". */
    public static class Keys extends StringDeserializer {
        @Override
        public void configure(Map<String, ?> properties, boolean forKeys) {
            Error error = ERROR.getAndSet(null);
            if (error != null) {
                throw error;
            }
        }

        @Override
        public String deserialize(String topic, byte[] data) {
            String key = super.deserialize(topic, data);
            if (key.equals("unreadable")) {
                throw new IllegalArgumentException("Unknown format.");
            }
            return key;
        }
    }

    /** Stands for a schema registry that is unavailable for the first records. */
    public static class Steps implements Deserializer<Step> {
        private int calls;

        @Override
        public Step deserialize(String topic, byte[] data) {
            if (++calls <= 3) {
                throw new IllegalStateException("The registry is unavailable.");
            }
            return new Step("decoded", Integer.parseInt(new String(data, UTF_8).replaceAll("\\D", "")));
        }
    }

    private void logInAs(String options) {
        kafka.set("bootstrap.servers", "127.0.0.1:" + LOGIN_PORT);
        kafka.set("security.protocol", "SASL_PLAINTEXT");
        kafka.set("sasl.mechanism", "SCRAM-SHA-256");
        kafka.set("sasl.jaas.config", LOGIN + " " + options + ";");
    }

    @Test
    void aFailedLoginIsReportedAndRetried() throws Exception {
        logInAs("username=\"billing\" password=\"Secret-71\"");
        kafka.publish(0, "a", 1, 1);
        Node node = kafka.start(effects::add);
        awaitState(node, State.NOT_RECEIVING);
        assertThat(status(node).detail()).startsWith("The login failed.");

        var form = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
        kafka.admin
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("billing", form, "Secret-71")))
                .all()
                .get();

        eventually().until(() -> effects.size() == 1 && log.text().contains("OUTBOX-522"));
        assertThat(status(node).state()).isEqualTo(State.RECEIVING);
        assertThat(log.text()).containsOnlyOnce("OUTBOX-521").doesNotContain("Secret-71");
    }

    @Test
    void itStartsWithoutTheBrokerAndStartsNoCallOnceItsSessionMayHaveExpired() throws Exception {
        kafka.set("session.timeout.ms", "4000");
        kafka.set("heartbeat.interval.ms", "200");
        kafka.settings.put("outbox.consumer.steps.concurrency", "4");
        kafka.publish(0, "a", 1, 3);
        Semaphore permits = new Semaphore(0);
        List<Step> whileCutOff = new CopyOnWriteArrayList<>();
        AtomicReference<Node> self = new AtomicReference<>();
        BROKER.stop();
        Node node;
        try {
            node = kafka.start(step -> {
                if (step.number() > 1 && missesItsCoordinator(self.get())) {
                    whileCutOff.add(step);
                }
                effects.add(step);
                permits.acquireUninterruptibly();
            });
            self.set(node);
            awaitState(node, State.NOT_RECEIVING);
        } finally {
            BROKER.start();
        }
        eventually().until(() -> !effects.isEmpty());
        awaitState(node, State.RECEIVING);

        BROKER.kill();
        try {
            eventually().until(() -> missesItsCoordinator(node));
            permits.release(100);
        } finally {
            BROKER.start();
        }

        eventually().until(() -> effects.contains(new Step("a", 3)));
        assertThat(whileCutOff).isEmpty();
        awaitState(node, State.RECEIVING);
    }

    /** After a long outage, calls rightly resume while the status still waits for an answer for each partition. */
    private static boolean missesItsCoordinator(Node node) {
        IncomingStatus status = status(node);
        return status.state() == State.NOT_RECEIVING && status.detail().contains("The coordinator of the group");
    }

    @Test
    void aConsumerThatHasDiedIsReplaced() throws Exception {
        kafka.set("key.deserializer", Keys.class.getName());
        ERROR.set(new OutOfMemoryError("For a moment"));
        kafka.publish(0, "a", 1, 2);

        kafka.start(effects::add);

        eventually().until(() -> kafka.committed(0) == 2);
        assertThat(effects).containsExactly(new Step("a", 1), new Step("a", 2));
        assertThat(log.lines()).anyMatch(line -> line.startsWith("OUTBOX-521") && line.contains("For a moment"));
    }

    @Test
    void aClassThatCannotBeInitializedNeedsARestartAndFreesThePartitions() throws Exception {
        kafka.set("key.deserializer", Keys.class.getName());
        ERROR.set(new ExceptionInInitializerError(new IllegalStateException("zip file closed")));
        kafka.publish(0, "a", 1, 1);
        Node dead = kafka.start(step -> {});
        awaitState(dead, State.STOPPED);
        assertThat(status(dead).needsRestart()).isTrue();

        kafka.start(effects::add);

        eventually().until(() -> effects.size() == 1);
        assertThat(log.lines())
                .anyMatch(line -> line.startsWith("OUTBOX-523") && line.contains("Restart the application"));
    }

    @Test
    void aFailingValueDeserializerIsRetriedInOrder() throws Exception {
        kafka.set("value.deserializer", Steps.class.getName());
        kafka.set("failure-strategy", "ignore");
        kafka.settings.put("outbox.consumer.steps.concurrency", "4");
        kafka.publish(0, "a", 1, 3);

        kafka.start(effects::add);

        eventually().until(() -> kafka.committed(0) == 3);
        assertThat(effects).containsExactly(new Step("decoded", 1), new Step("decoded", 2), new Step("decoded", 3));
    }

    @Test
    void aRecordThatTheConnectorCannotDeserializeBlocksOnlyItsSuccessors() throws Exception {
        kafka.set("key.deserializer", Keys.class.getName());
        kafka.set("failure-strategy", "ignore");
        kafka.publish(0, "a", 1, 2);
        kafka.publish(0, "unreadable", 1, 1);
        kafka.publish(0, "a", 3, 3);
        Node node = kafka.start(effects::add);
        eventually().until(() -> kafka.committed(0) >= 2);
        eventually().until(() -> status(node).detail().contains("blocked at offset 2"));

        kafka.publish(1, "b", 1, 1);

        eventually().until(() -> kafka.committed(1) == 1);
        assertThat(effects).containsExactly(new Step("a", 1), new Step("a", 2), new Step("b", 1));
        assertThat(log.lines()).anyMatch(line -> line.startsWith("OUTBOX-527") && line.contains("offset 2"));
    }
}
