package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.eeoutbox.console.billing.Refunds;
import org.eeoutbox.lab.BrokerProcess;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;

class KafkaReceivingIT extends ReceivingContract {

    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private final int loginPort = Ports.choose(0);
    private KafkaBroker kafka;

    @Override
    BrokerProcess startBroker() {
        kafka = KafkaBroker.builder()
                .config("auto.create.topics.enable", "false")
                .listener("LOGIN", loginPort, loginPort)
                .config(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT")
                .config("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .config("listener.name.login.scram-sha-256.sasl.jaas.config", LOGIN + ";")
                .start();
        DESTINATIONS.forEach(this::createDestination);
        createDestination("refunds");
        createDestination("present");
        return kafka;
    }

    @Override
    Path war(Path directory) throws IOException {
        Path war = ShopWar.receiving(
                directory,
                ".*",
                List.of(),
                channels("outbox-kafka") + """
                kafka.bootstrap.servers=%s
                outbox.health.channels=readiness
                outbox.messaging.derived-names=true
                mp.messaging.incoming.missing.topics=present,missing
                mp.messaging.incoming.locked.bootstrap.servers=127.0.0.1:%d
                mp.messaging.incoming.locked.security.protocol=SASL_PLAINTEXT
                mp.messaging.incoming.locked.sasl.mechanism=SCRAM-SHA-256
                mp.messaging.incoming.locked.sasl.jaas.config=%s username="%s" password="secret";
                mp.messaging.incoming.refunds.connector=smallrye-kafka
                """.formatted(kafka.bootstrapServers(), loginPort, LOGIN, NEW_USER));
        return new War(war).withClass(Refunds.class).path();
    }

    @Override
    boolean affectsReadiness() {
        return true;
    }

    @Override
    boolean missingDestinationAffectsReadiness() {
        return false;
    }

    @Override
    void createDestination(String name) {
        kafka.createTopic(name, 2);
    }

    @Override
    void createUser() throws Exception {
        var form = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
        try (Admin admin = Admin.create(client())) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(NEW_USER, form, "secret")))
                    .all()
                    .get();
        }
    }

    @Override
    void send(String destination, byte[] body) throws Exception {
        try (var producer = new KafkaProducer<>(client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(destination, body)).get();
        }
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", kafka.bootstrapServers());
    }

    @Override
    Causes causes() {
        return new Causes("not (answer|respond)", "The login failed", "topic.*missing");
    }

    @Test
    void theLagIsInTheGaugeAndTheConsole() {
        awaitReceiving("healthy");

        eventually().untilAsserted(() -> {
            assertThat(metric("outbox_consumer_partition_lag", "healthy")).containsExactly(0.0, 0.0);
            assertThat(incoming("healthy").getInt("lag", -1)).isZero();
        });
    }

    @Test
    void aChannelOfAnotherConnectorIsUnknown() {
        assertThat(health("refunds"))
                .isEqualTo("unknown: The connector 'smallrye-kafka' does not report to the outbox.");
        assertThat(incoming("refunds").getString("state")).isEqualTo("unknown");
        assertThat(metric("outbox_consumer_receiving", "refunds")).isEmpty();
    }
}
