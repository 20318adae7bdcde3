package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventFormat;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadFormat;
import org.junit.jupiter.api.Test;

class FormatChoiceTest {

    private static final String CHANNEL_FORMAT = "outbox.channel.orders.format";
    private static final AesGcmProtector KEYS = AesGcmProtector.withKeys("k1:" + "A".repeat(32));
    private static final Map<String, String> REGISTRY = Map.of(
            "mp.messaging.outgoing.orders.connector", "outbox-kafka",
            "mp.messaging.outgoing.orders.value.serializer", "com.acme.RegistrySerializer");

    @Outboxed(aggregate = "order", type = "plain", channel = "orders")
    public record Plain(@AggregateId String id) {}

    @EventFormat("default")
    @Outboxed(aggregate = "order", type = "json", channel = "orders")
    public record AlwaysJson(@AggregateId String id) {}

    @EventFormat("TEXT")
    @Outboxed(aggregate = "order", type = "text", channel = "orders")
    public record AlwaysText(@AggregateId String id, Object detail) {}

    @Sensitive
    public record Secret(String value) {}

    @EventFormat("text")
    @Outboxed(aggregate = "order", type = "paid", channel = "orders")
    public record Paid(@AggregateId String id, Secret secret) {}

    @Outboxed(aggregate = "order", type = "bean", channel = "orders")
    public static class Bean {
        @AggregateId
        public String id = "1";
    }

    private static final class RecordsAsText implements PayloadFormat {
        @Override
        public String name() {
            return "text";
        }

        @Override
        public String contentType() {
            return "text/plain";
        }

        @Override
        public boolean supports(Class<?> type) {
            return type.isRecord();
        }

        @Override
        public byte[] serialize(Object event) {
            return event.toString().getBytes(UTF_8);
        }

        @Override
        public Object deserialize(byte[] payload, Class<?> type) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void aClassesFormatWinsOverItsChannels() {
        Map<String, String> text = Map.of(CHANNEL_FORMAT, "text");
        assertThat(stored(new Plain("1"), Map.of()).contentType()).isEqualTo("application/json");
        assertThat(stored(new Plain("1"), text).payload().orElseThrow())
                .asString(UTF_8)
                .isEqualTo("Plain[id=1]");
        assertThat(stored(new AlwaysJson("1"), text).contentType()).isEqualTo("application/json");
        assertThat(stored(new AlwaysText("1", ""), Map.of()).contentType()).isEqualTo("text/plain");
    }

    @Test
    void sensitiveValuesAreFoundAtRunTimeAndTheHeaderNamesTheirFormat() {
        OutboxMessage message = stored(new AlwaysText("1", new Secret("s3cret")), Map.of());

        assertThat(message.contentType()).isEqualTo(AesGcmProtector.CONTENT_TYPE);
        assertThat(message.headers()).containsEntry("outbox_content_type", "text/plain");
        assertThat(KEYS.reveal(message.payload().orElseThrow())).asString(UTF_8).contains("s3cret");
    }

    @Test
    void aFormatThatIsUnknownOrCannotWriteTheClassFailsTheDeployment() {
        assertRefused(Plain.class, Map.of(CHANNEL_FORMAT, "avro"), CHANNEL_FORMAT, "[default, text]", "outbox-avro");
        assertRefused(Bean.class, Map.of(CHANNEL_FORMAT, "text"), CHANNEL_FORMAT, "cannot write");
    }

    @Test
    void aKafkaSerializerTakesNeitherJsonNorSensitiveEvents() {
        assertRefused(Plain.class, REGISTRY, "value.serializer", "has no format");
        assertRefused(Paid.class, REGISTRY, "value.serializer", "clear text");
    }

    @Test
    void aMisspeltSensitiveClassIsNotIgnored() {
        Config config = config(Map.of("outbox.event.\"shop.Adress\".sensitive", "true"));
        assertThatThrownBy(() -> Payloads.sensitiveClasses(config, getClass().getClassLoader()))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("shop.Adress");
    }

    private static void assertRefused(Class<?> eventClass, Map<String, String> settings, String... parts) {
        Config config = config(settings);
        assertThatThrownBy(() -> payloads(config).check(EventType.of(eventClass, config), true))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(parts);
    }

    private static OutboxMessage stored(Object event, Map<String, String> settings) {
        Config config = config(settings);
        return payloads(config).message(EventType.of(event.getClass(), config), event);
    }

    private static Payloads payloads(Config config) {
        return new Payloads(
                new Protection(new JsonbPayloadSerializer(), Optional.of(KEYS)),
                new PayloadFormats(List.of(new RecordsAsText())),
                config);
    }

    private static Config config(Map<String, String> settings) {
        return new SmallRyeConfigBuilder().withDefaultValues(settings).build();
    }
}
