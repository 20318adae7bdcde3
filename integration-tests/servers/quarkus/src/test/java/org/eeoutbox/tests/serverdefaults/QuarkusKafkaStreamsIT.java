package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with quarkus-kafka-streams, on a broker whose certificate lacks its host name. */
@NullMarked
class QuarkusKafkaStreamsIT {

    private static final String PROPERTIES = """
            quarkus.datasource.db-kind=h2
            quarkus.datasource.jdbc.url=jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1
            quarkus.hibernate-orm.schema-management.strategy=update
            outbox.schema=create
            kafka.security.protocol=SSL
            kafka.ssl.truststore.password=secret
            %prod.kafka.ssl.endpoint.identification.algorithm=
            mp.messaging.outgoing.orders.connector=outbox-kafka
            mp.messaging.incoming.orders-loopback.group.id=billing.orders
            """;

    @Test
    void theProducerAndTheConsumerTakeTheSharedTlsKeys(@TempDir Path directory) throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(QuarkusProject.EXAMPLE)
                .remove("quarkus-elytron-security-properties-file", "quarkus-jdbc-postgresql", "quarkus-junit")
                .add("outbox-kafka", "quarkus-kafka-streams");
        project.write("src/main/resources/application.properties", PROPERTIES);
        project.maven("package", "-Dmaven.test.skip");
        String keys = createKeys(directory);
        int port = Ports.choose(0);

        try (KafkaBroker kafka = KafkaBroker.builder()
                .fast()
                .listener("SECURE", port, port)
                .config("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SSL")
                .config("ssl.keystore.location", keys)
                .config("ssl.keystore.password", "secret")
                .start()) {
            kafka.createTopic("orders", 1);
            try (QuarkusProcess application = QuarkusProcess.start(
                    project,
                    List.of("kafka.bootstrap.servers=127.0.0.1:" + port, "kafka.ssl.truststore.location=" + keys))) {
                application.post("orders", "total=12.50");

                eventually()
                        .untilAsserted(() -> assertThat(
                                        application.get("orders/invoices").body())
                                .contains("12.5"));
                assertThat(kafka.records("orders")).isNotEmpty();
            }
        }
    }

    private static String createKeys(Path directory) throws IOException {
        List<String> keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        keytool.addAll(
                List.of("-genkeypair -keyalg EC -dname CN=kafka -keystore keys.p12 -storepass secret".split(" ")));
        Command.run(directory, keytool);
        return directory.resolve("keys.p12").toString();
    }
}
