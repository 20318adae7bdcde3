package org.eeoutbox.tests.shop;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventHeader;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.config.KnownKeys;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.spi.HeaderProvider;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The application of {@link MinimalConfigurationIT}. */
@NullMarked
final class Minimal {

    private Minimal() {}

    record OrderId(UUID value) {}

    @Outboxed(aggregate = "order", type = "order.placed", channel = "minimal")
    record Placed(@AggregateId OrderId id, @EventHeader String region) {}

    @Outboxed(aggregate = "order", type = "order.paid", channel = "minimal")
    record Paid(
            @AggregateId String orderId,
            @Sensitive @JsonProperty("account") String iban,
            Instant paidAt) {}

    @Outboxed(aggregate = "order", type = "order.refunded", channel = "local-minimal")
    public record Refunded(
            @AggregateId OrderId orderId,
            @Sensitive @JsonProperty("account") String iban) {}

    @ApplicationScoped
    public static class Refunds {
        static final Map<Refunded, EventMetadata> RECEIVED = new ConcurrentHashMap<>();

        @Incoming("local-minimal")
        public void on(Refunded event, EventMetadata metadata) {
            RECEIVED.put(event, metadata);
        }
    }

    @Dependent
    static class Mapper {
        @Produces
        ObjectMapper snakeCase() {
            return JacksonPayloads.defaultMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        }
    }

    /** Mapped by profiled keys. */
    record Shipped(String number) {}

    @RequestScoped
    static class Tenant implements HeaderProvider {
        @Override
        public Map<String, String> headers(OutboxMessage message) {
            return Map.of("tenant", "Müller");
        }

        @Override
        public Set<String> extensions() {
            return Set.of("tenant");
        }
    }

    /**
     * Stands in for environment variables, which would reach the server's other deployments. Like SmallRye Config, it
     * lists a dotted guess beside each. It yields to those that are really set.
     */
    public static final class Environment implements ConfigSource {

        private final Map<String, String> variables = new HashMap<>(Map.of(
                "MP_MESSAGING_OUTGOING_ENV_MINIMAL_CONNECTOR", "${test.connector}",
                "MP_MESSAGING_OUTGOING_ENV_MINIMAL_CLIENT_ID", "from-environment"));

        public Environment() {
            variables.keySet().removeAll(System.getenv().keySet());
        }

        @Override
        public Set<String> getPropertyNames() {
            return variables.keySet().stream()
                    .flatMap(name ->
                            Stream.of(name, name.toLowerCase(Locale.ROOT).replace('_', '.')))
                    .collect(Collectors.toSet());
        }

        @Override
        public @Nullable String getValue(String key) {
            return variables.get(KnownKeys.variable(key));
        }

        @Override
        public String getName() {
            return "test-environment";
        }
    }
}
