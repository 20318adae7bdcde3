package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class was one consumer up to release 5, and its methods have since inherited two names. */
@OutboxTest(beans = SplitFormerNameTest.App.class, config = "outbox.consumer.on-failure=park")
@Tag("smoke")
public class SplitFormerNameTest {

    private static final String FORMER = "payments@Till";

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        @ConsumedEvent(type = "refunded")
        public record Refunded(String name) {}

        public abstract static class Books {
            @Idempotent("cash")
            public abstract void paid(Paid event);

            @Idempotent("returns")
            public abstract void refunded(Refunded event);
        }

        @ApplicationScoped
        public static class Till extends Books {
            @Override
            @Incoming("payments")
            public void paid(Paid event) {
                Effects.add("paid " + event.name());
            }

            @Override
            @Incoming("payments")
            public void refunded(Refunded event) {
                Effects.add("refunded " + event.name());
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void eachCopyGoesToTheNameOfItsMethod() {
        Effects.create();
        beans.select(OutboxStore.class).get().open(Set.of(FORMER));
        park("paid", 1);
        park("refunded", 2);
        park("paid", 3);

        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            eventually().until(() -> Effects.all().size() >= 3);
        }

        assertThat(Effects.all()).containsExactly("paid a1", "refunded a2", "paid a3");
    }

    private void park(String type, long sequence) {
        Map.Entry<String, String> method = Map.entry(ParkedCopy.METHOD, App.Till.class.getName() + "." + type);
        beans.select(Parking.class)
                .get()
                .park(UUID.randomUUID(), ParkedCopy.of(FORMER, Records.of(type, "a", sequence), method), false, null);
    }
}
