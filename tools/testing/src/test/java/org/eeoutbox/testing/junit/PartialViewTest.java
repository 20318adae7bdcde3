package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The consumer takes only some of an event's fields, and the producer omits those that are null. */
@NullMarked
@OutboxTest(beans = PartialViewTest.App.class, config = "mp.messaging.incoming.orders.connector=smallrye-kafka")
@Tag("smoke")
public class PartialViewTest {

    public static class App {
        public record Address(String city) {}

        public record Order(long total, String coupon, Address address) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            public void on(Order event) {}
        }
    }

    @Test
    void aNullFieldIsQuietAndEachLaterRenameIsLogged(TestOutbox outbox) {
        try (KitLog log = new KitLog()) {
            outbox.receive("orders", "placed", "{\"customer\":\"ann\",\"total\":1,\"address\":{\"city\":\"Rome\"}}");
            outbox.receive("orders", "placed", "{\"customer\":\"ann\",\"total\":1,\"coupon\":\"x\"}");
            outbox.receive("orders", "placed", "{\"customer\":\"ann\",\"total\":1}");
            assertThat(log.lines("OUTBOX-353")).isEmpty();

            outbox.receive("orders", "placed", "{\"customer\":\"ann\",\"total\":1,\"address\":{\"town\":\"Rome\"}}");
            assertThat(log.lines("OUTBOX-353")).singleElement().asString().contains("lacks 'city' of", "'town'");

            outbox.receive("orders", "placed", "{\"customer\":\"ann\",\"amount\":1,\"coupon\":\"x\"}");
            assertThat(log.lines("OUTBOX-353")).hasSize(2).last().asString().contains("'total'", "'amount'");
        }
    }

    @Test
    void aPrimitiveIsMissedInTheFirstPayload(TestOutbox outbox) {
        try (KitLog log = new KitLog()) {
            outbox.receive("orders", "paid", "{\"customer\":\"ann\",\"amount\":1}");

            assertThat(log.lines("OUTBOX-353")).singleElement().asString().contains("lacks 'total' of");
        }
    }
}
