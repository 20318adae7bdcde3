package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.management.ObjectName;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Kafka channels with as little configuration as possible, written as people type and save it. */
@ArquillianTest
@NullMarked
class MinimalConfigurationIT {

    private static final String KEYS = "k1:AAECAwQFBgcICQoLDA0ODw==";
    private static final String PROPERTIES = """
            mp.messaging.outgoing.minimal.connector=<connector>
            mp.messaging.outgoing.minimal.bootstrap.servers=${kafka.bootstrap.servers}
            %dev.mp.messaging.outgoing.dev-minimal.connector=<connector>
            %dev.mp.messaging.outgoing.dev-minimal.topic=minimal-shipments
            %dev.mp.messaging.outgoing.dev-minimal.client.id=from-profile
            %prod.mp.messaging.outgoing.dev-minimal.acks=0
            %dev.outbox.event."<shipped>".aggregate=shipment
            %dev.outbox.event."<shipped>".aggregate-id=number
            %dev.outbox.event."<shipped>".type=shipment.shipped
            %dev.outbox.event."<shipped>".channel=dev-minimal
            %dev.outbox.event."<shipped>".ordered=OFF
            test.connector=<connector>
            outbox.channels=env-minimal
            <keys>
            outbox.schema=Create
            outbox.relay.heartbeat=500ms
            outbox.relay.max-hold=5s
            outbox.retention=7d
            outbox.payload.max-bytes=1MB
            outbox.health.max-age=OFF
            mp.config.profile=dev
            """;

    @Inject
    Event<Object> events;

    @Inject
    Outbox outbox;

    @Inject
    UserTransaction transaction;

    @Deployment
    static WebArchive war() {
        String file = "\uFEFF"
                + PROPERTIES
                        .replace("<connector>", Server.current().kafkaChannel().getOrDefault("connector", ""))
                        .replace("<keys>", AesGcmProtector.KEYS_KEY + "=" + KEYS)
                        .replace("<shipped>", Minimal.Shipped.class.getName())
                        .replace("\n", " \r\n");
        return new TestWar()
                .outbox()
                .classes(Minimal.class, KafkaTopic.class)
                .unit(Server.current().dataSource())
                .resource("META-INF/services/" + ConfigSource.class.getName(), Minimal.Environment.class.getName())
                .build()
                .addAsLibraries(jackson())
                .addAsResource(
                        new ByteArrayAsset(file.getBytes(StandardCharsets.UTF_8)),
                        "META-INF/microprofile-config.properties");
    }

    private static File[] jackson() {
        return Stream.of(
                        JacksonPayloads.class,
                        ObjectMapper.class,
                        JsonFactory.class,
                        JsonProperty.class,
                        Jdk8Module.class,
                        JavaTimeModule.class)
                .map(type -> Classpath.jar(type.getName()).toFile())
                .toArray(File[]::new);
    }

    @Test
    void jacksonWritesASensitiveEventWithTheApplicationsMapper() throws Exception {
        var arrived =
                publish(() -> events.fire(new Minimal.Paid("P1", "s3cret-marker", Instant.EPOCH)), "minimal", "P1");

        assertThat(KafkaTopic.text(arrived)).doesNotContain("s3cret-marker");
        assertThat(AesGcmProtector.withKeys(KEYS).reveal(arrived.value()))
                .asString(StandardCharsets.UTF_8)
                .contains("\"account\":\"s3cret-marker\"", "\"paid_at\":\"1970-01-01T00:00:00Z\"");
    }

    @Test
    void jacksonReadsForATypedConsumer() throws Exception {
        var event = new Minimal.Refunded(new Minimal.OrderId(UUID.randomUUID()), "s3cret-marker");

        transaction.begin();
        events.fire(event);
        transaction.commit();

        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(Minimal.Refunds.RECEIVED)
                        .hasEntrySatisfying(
                                event,
                                metadata ->
                                        assertThat(metadata.attribute("tenant")).hasValue("Müller")));
    }

    @Test
    void twoPropertiesPublishAnEventWithItsHeaders() throws Exception {
        UUID id = UUID.randomUUID();

        var arrived = publish(
                () -> events.fire(new Minimal.Placed(new Minimal.OrderId(id), "north")), "minimal", id.toString());

        assertThat(KafkaTopic.headers(arrived))
                .containsAllEntriesOf(Map.of("region", "north", "tenant", "Müller", "ce_tenant", "Müller"))
                .doesNotContainKey("ce_region");
    }

    @Test
    void aProfileAloneDefinesAChannelAndAnEvent() throws Exception {
        var arrived = publish(() -> events.fire(new Minimal.Shipped("S1")), "minimal-shipments", "S1");

        assertThat(KafkaTopic.headers(arrived))
                .containsEntry("ce_type", "shipment.shipped")
                .doesNotContainKey("ce_sequence");
        assertThat(hasProducer("from-profile")).isTrue();
    }

    @Test
    void theEnvironmentAloneDefinesAChannel() throws Exception {
        OutboxMessage message = OutboxMessage.about("order", "E1")
                .type("t")
                .channel("env-minimal")
                .json("{}")
                .build();

        var arrived = publish(() -> outbox.append(message), "env-minimal", "E1");

        assertThat(KafkaTopic.headers(arrived)).containsEntry("ce_tenant", "Müller");
        assertThat(hasProducer("from-environment")).isTrue();
    }

    @Test
    @RunAsClient
    void noSettingIsWarnedOf() throws IOException {
        assertThat(Files.readAllLines(Server.current().log(), StandardCharsets.ISO_8859_1))
                .filteredOn(line -> line.contains("OUTBOX-") && line.contains("minimal"))
                .isNotEmpty()
                .noneMatch(line -> line.contains("OUTBOX-204") || line.contains("OUTBOX-110"));
    }

    private ConsumerRecord<String, byte[]> publish(Runnable work, String topicName, String key) throws Exception {
        transaction.begin();
        work.run();
        transaction.commit();
        try (KafkaTopic topic = new KafkaTopic(topicName)) {
            return topic.await(each -> each.key().equals(key));
        }
    }

    private static boolean hasProducer(String clientId) throws Exception {
        return ManagementFactory.getPlatformMBeanServer()
                .isRegistered(new ObjectName("kafka.producer:type=app-info,id=" + clientId));
    }
}
