package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.spi.Upcaster;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class that forgets its version would get the values that its upcaster was written to convert. */
@NullMarked
@Tag("smoke")
class UnusedUpcasterTest {

    @ApplicationScoped
    public static class CentsToEuros implements Upcaster {
        @Override
        public String type() {
            return "paid";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject old) {
            BigDecimal cents = old.getJsonNumber("total").bigDecimalValue();
            return Json.createObjectBuilder(old)
                    .add("total", cents.movePointLeft(2))
                    .build();
        }
    }

    public record Plain(BigDecimal total) {}

    @ApplicationScoped
    public static class WithoutVersion {
        @ConsumedEvent(type = "paid")
        public record Paid(BigDecimal total) {}

        @Incoming("payments")
        public void onClass(Paid event) {}

        @Incoming("payments")
        public void onParameter(@ConsumedEvent(type = "paid") Plain event) {}
    }

    @ApplicationScoped
    public static class Correct {
        @ConsumedEvent(type = "paid", version = 1)
        public record InCents(BigDecimal total) {}

        @ConsumedEvent(type = "paid", version = 2)
        public record InEuros(BigDecimal total) {}

        @Outboxed(aggregate = "order", type = "paid", channel = "payments")
        public record Fired(@AggregateId String id, BigDecimal total) {}

        @Incoming("payments")
        public void onFirst(InCents event) {}

        @Incoming("payments")
        public void onSecond(InEuros event) {}

        @Incoming("payments")
        public void onFired(Fired event) {}

        @Incoming("payments")
        public void onVersionOfClass(@ConsumedEvent(type = "paid") InCents event) {}

        @Incoming("payments")
        public void onVersionOfFired(@ConsumedEvent(type = "paid") Fired event) {}

        @Incoming("payments")
        public void onEveryVersion(@ConsumedEvent(type = "paid", version = 0) Plain event) {}

        @Incoming("payments")
        public void onTree(@ConsumedEvent(type = "paid") JsonObject event) {}

        @Incoming("payments")
        public void onText(@ConsumedEvent(type = "paid") String event) {}

        @Incoming("payments")
        public void onAnotherType(@ConsumedEvent(type = "refunded") Plain event) {}
    }

    @Test
    void aClassThatOnlyDefaultsToVersion1FailsTheDeployment() {
        assertThatThrownBy(() -> deploy(WithoutVersion.class))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll("onClass", "onParameter", "Upcaster of 'paid'", "version = 2");
    }

    @Test
    void aDeclaredVersionAndAReaderOfEveryVersionDeploy() throws Exception {
        deploy(Correct.class);
    }

    private static void deploy(Class<?> consumer) throws Exception {
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(UnusedUpcasterTest.class).change(List.of(consumer, CentsToEuros.class), List.of()),
                    Map.of("outbox.channels", "payments"));
            // The relay's start does this, and the test kit's.
            container.beans().select(ChannelExtension.class).get().registry(container.beans());
        }
    }
}
