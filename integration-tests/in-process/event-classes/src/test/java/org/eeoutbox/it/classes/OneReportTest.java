package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.inject.Inject;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadSerializer;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whichever check fails first, the test kit reports the other checks' problems too, in that check's type of exception. */
@Tag("smoke")
class OneReportTest {

    private static final String OMITTED = "JSON-B omits the fields [id]";
    private static final String RENAMED = "@JsonNaming on the class";
    private static final String UNREADABLE = "Statistics.on of channel 'sales' may not get its events";
    private static final List<Class<?>> WITH_JSONB = List.of(JacksonPayloads.class);

    @ApplicationScoped
    public static class Shop {
        @Outboxed(aggregate = "order", type = "refunded", channel = "sales")
        public static class Refund {
            private final String id = "1";

            @AggregateId
            public String id() {
                return id;
            }
        }

        @Outboxed(aggregate = "order", type = "paid", channel = "sales")
        @JsonNaming(SnakeCaseStrategy.class)
        public record Paid(@AggregateId String orderId) {}

        @Inject
        Event<Refund> refunds;

        @Inject
        Event<Paid> payments;
    }

    @ApplicationScoped
    public static class Statistics {
        public static class Sale {
            public final long total;

            public Sale(long net, long tax) {
                total = net + tax;
            }
        }

        @Incoming("sales")
        public void on(Sale sale) {}
    }

    @ApplicationScoped
    public static class WithoutGroup {
        @Incoming("payments")
        @Idempotent("ledger")
        public void on(String payment, EventMetadata event) {}
    }

    @ApplicationScoped
    public static class OwnMapping implements PayloadSerializer, PayloadDeserializer {
        @Override
        public String contentType() {
            return "text/plain";
        }

        @Override
        public byte[] serialize(Object event) {
            return new byte[1];
        }

        @Override
        public Object deserialize(byte[] payload, Type type) {
            return new Statistics.Sale(payload.length, 0);
        }
    }

    @Test
    void aProblemOfTheDiscoveryComesWithThoseOfTheLaterChecks() {
        var settings = Map.of(
                "outbox.shards",
                "many",
                "mp.messaging.incoming.payments.connector",
                "smallrye-kafka",
                "outbox.messaging.derived-names",
                "false");

        assertThatThrownBy(() -> deploy(settings, WITH_JSONB, Shop.class, Statistics.class, WithoutGroup.class))
                .isInstanceOf(DefinitionException.class)
                .hasMessageContainingAll(
                        "5 problems:",
                        "'outbox.shards' is 'many'",
                        "\nmp.messaging.incoming.payments.group.id=ledger.payments\n",
                        OMITTED,
                        RENAMED,
                        UNREADABLE);
    }

    @Test
    void aRefusedClassComesWithTheOtherRefusedClasses() {
        assertThatThrownBy(() -> deploy(Map.of(), WITH_JSONB, Shop.class, Statistics.class))
                .isExactlyInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll("3 problems:", OMITTED, RENAMED, UNREADABLE);
    }

    @Test
    void withOutboxJacksonItsRulesApply() {
        assertThatThrownBy(() -> deploy(Map.of("outbox.shards", "many"), List.of(), Shop.class, Statistics.class))
                .hasMessageContainingAll("2 problems:", UNREADABLE, "Jackson cannot create")
                .hasMessageNotContainingAny(OMITTED, RENAMED);
    }

    @Test
    void theRulesOfJsonbDoNotApplyToTheApplicationsOwnMapping() {
        assertThatThrownBy(() -> deploy(
                        Map.of("outbox.shards", "many"), WITH_JSONB, Shop.class, Statistics.class, OwnMapping.class))
                .hasMessageContaining("'outbox.shards' is 'many'")
                .hasMessageNotContainingAny(OMITTED, UNREADABLE);
    }

    private static void deploy(Map<String, String> settings, List<Class<?>> excluded, Class<?>... beans)
            throws Exception {

        try (Container container = new Container()) {
            container.start(Deployment.of(OneReportTest.class).change(List.of(beans), excluded), settings);
        }
    }
}
