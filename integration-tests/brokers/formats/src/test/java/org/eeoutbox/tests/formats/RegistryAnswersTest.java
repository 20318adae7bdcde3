package org.eeoutbox.tests.formats;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.apicurio.registry.serde.avro.AvroKafkaDeserializer;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.avro.generic.GenericRecord;
import org.assertj.core.api.AbstractThrowableAssert;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.kafka.RegistryClient;
import org.eeoutbox.internal.kafka.RegistryUnavailableException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose fault an answer of the registry is, after Apicurio's client has turned it into an exception. */
class RegistryAnswersTest {

    @AutoClose
    private final StandInRegistry registry = new StandInRegistry();

    @BeforeEach
    void start() throws IOException {
        registry.start();
    }

    @ParameterizedTest
    @CsvSource({"409, ReadOnlyStorageException", "409, LimitExceededException", "404, NotFoundException"})
    void aRegistryThatServesNoSchemaIsUnavailable(int status, String exception) {
        registry.refuseWith(status, exception);

        serializing(registry.url()).isInstanceOf(RegistryUnavailableException.class);
        deserializing(registry.url()).isInstanceOf(RegistryUnavailableException.class);
    }

    @Test
    void aWrongPathIsNoEventsFault() {
        String url = registry.url().replace("/apis/", "/api/");

        serializing(url).isInstanceOf(RegistryUnavailableException.class);
        deserializing(url).isInstanceOf(RegistryUnavailableException.class);
    }

    @Test
    void anIncompatibleOrUnknownSchemaIsTheEventsFault() {
        registry.rejectSchemasWith("OrderPlaced");

        serializing(registry.url()).isInstanceOf(OutboxPayloadException.class).hasMessageContaining("HTTP 409");
        deserializing(registry.url()).isInstanceOf(OutboxPayloadException.class).hasMessageContaining("HTTP 404");
    }

    private AbstractThrowableAssert<?, ?> serializing(String url) {
        var serializer = new AvroKafkaSerializer<GenericRecord>();
        serializer.configure(settings(url), false);
        return failureOf(() -> serializer, each -> each.serialize("orders", Versions.earlierOrder("a")));
    }

    private AbstractThrowableAssert<?, ?> deserializing(String url) {
        var deserializer = new AvroKafkaDeserializer<GenericRecord>();
        deserializer.configure(settings(url), false);
        return failureOf(() -> deserializer, each -> each.deserialize("orders", new byte[] {0, 0, 0, 0, 99, 2}));
    }

    private static Map<String, Object> settings(String url) {
        return Map.of("apicurio.registry.url", url, "apicurio.registry.auto-register", "true");
    }

    private <C extends AutoCloseable> AbstractThrowableAssert<?, ?> failureOf(
            Supplier<C> factory, Function<C, ?> work) {
        try (var client = new RegistryClient<>("orders", factory, getClass().getClassLoader(), Duration.ofMinutes(2))) {
            return assertThatThrownBy(() -> client.call(work));
        }
    }
}
