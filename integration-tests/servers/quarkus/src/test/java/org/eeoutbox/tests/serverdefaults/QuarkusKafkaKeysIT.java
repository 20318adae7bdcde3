package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quarkus's {@code kafka.*} keys, on a broker that has an open listener and one with TLS and a login. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuarkusKafkaKeysIT {

    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    private final int securePort = Ports.choose(0);
    private Path keys;

    @AutoClose
    private KafkaBroker kafka;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        keys = directory.resolve("keys.p12");
        List<String> keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        keytool.addAll(List.of(
                "-genkeypair -keyalg EC -dname CN=kafka -ext san=ip:127.0.0.1,dns:localhost -keystore keys.p12 -storepass secret"
                        .split(" ")));
        Command.run(directory, keytool);
        kafka = KafkaBroker.builder()
                .fast()
                .listener("SECURE", securePort, securePort)
                .config("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SASL_SSL")
                .config("sasl.enabled.mechanisms", "PLAIN")
                .config("listener.name.secure.plain.sasl.jaas.config", MODULE + " user_shop=\"hush-hush\";")
                .config("ssl.keystore.location", keys.toString())
                .config("ssl.keystore.password", "secret")
                .start();
        List.of("parcels", "orders").forEach(topic -> kafka.createTopic(topic, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "kafka.ssl.truststore.type=PKCS12, kafka.ssl.truststore.location, kafka.ssl.truststore.password",
        "kafka.tls-configuration-name=broker, quarkus.tls.broker.trust-store.p12.path, quarkus.tls.broker.trust-store.p12.password"
    })
    void aChannelTakesTheLoginUnlessItHasServersOfItsOwn(String tls, String store, String password)
            throws IOException, SQLException {
        try (QuarkusService service = new QuarkusService();
                QuarkusProcess application = service.start(
                        "kafka.bootstrap.servers=127.0.0.1:" + securePort,
                        "kafka.security.protocol=SASL_SSL",
                        "kafka.sasl.mechanism=PLAIN",
                        "kafka.sasl.jaas.config=" + MODULE + " username=\"shop\" password=\"hush-hush\";",
                        tls,
                        store + "=" + keys,
                        password + "=secret",
                        "mp.messaging.connector.outbox-kafka.group.id=" + store,
                        "mp.messaging.outgoing.parcels.connector=outbox-kafka",
                        "mp.messaging.outgoing.orders.connector=outbox-kafka",
                        "mp.messaging.outgoing.orders.bootstrap.servers=" + kafka.bootstrapServers())) {
            String trace = application.post("parcels", "id=" + store).body();
            application.post("orders", "total=" + store.length());

            eventually()
                    .untilAsserted(() -> assertThat(service.database.rows("SELECT total FROM invoice"))
                            .contains(store.length() + ".00"));
            assertThat(service.awaitEffect(store)).isEqualTo(trace);
            assertThat(kafka.records("parcels")).anyMatch(record -> record.key().equals(store));
            assertThat(application.logText()).doesNotContain("hush-hush");
        }
    }

    /** Dev Services themselves need Docker. */
    @Test
    void anAddressThatIsSuppliedToATestIsTaken() throws IOException {
        QuarkusService.sources()
                .maven(
                        "test",
                        "-Dtest=SuppliedBroker",
                        "-Dmp.messaging.incoming.parcels-loopback.group.id=supplied",
                        "-Dbroker=" + kafka.bootstrapServers(),
                        "-Dmp.messaging.outgoing.parcels.connector=outbox-kafka");

        assertThat(kafka.records("parcels")).anyMatch(record -> record.key().equals("supplied"));
    }
}
