package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two releases of one application. The second gets the copy that the first has quarantined. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Tag("smoke")
public class ParkedUnknownTypeTest {

    private static final String PARKS = "outbox.consumer.payments.on-failure=quarantine";
    private static final String FAILS = "outbox.consumer.payments.unknown-types=fail";
    private static OutboxMessage copy;

    @ApplicationScoped
    public static class Billing {
        @Incoming("payments")
        @Idempotent("billing")
        public void on(@ConsumedEvent(type = "paid") String event) {}
    }

    @ApplicationScoped
    public static class Refunds {
        @Incoming("payments")
        @Idempotent("refunds")
        public void on(@ConsumedEvent(type = "refunded") String event) {
            Effects.add("refunded");
        }
    }

    @Nested
    @Order(1)
    @OutboxTest(
            beans = Billing.class,
            config = {PARKS, FAILS, "outbox.attempts.min-delay=1ms"})
    class WithoutAConsumer {
        @Inject
        @Any
        Instance<Object> beans;

        @Test
        void theEventIsAckedAndTheErrorAsksForAConsumer(TestOutbox outbox) {
            try (Nodes nodes = new Nodes(beans)) {
                List<String> acked = nodes.start().receive("payments", List.of(Records.of("refunded", "a", 1)));
                eventually()
                        .until(() -> acked.size() == 1 && outbox.quarantined().size() == 1);
                assertThat(Effects.strings("SELECT error FROM outbox_quarantine"))
                        .singleElement()
                        .asString()
                        .contains("takes events of type 'refunded'. Add one");
                copy = outbox.quarantined().get(0);
            }
        }
    }

    @Nested
    @Order(2)
    @OutboxTest(
            beans = {Billing.class, Refunds.class},
            config = {PARKS, FAILS, "outbox.attempts.min-delay=1ms"})
    class WithTheAddedConsumer {
        @Inject
        @Any
        Instance<Object> beans;

        private List<String> effectsOf(OutboxMessage parked) {
            Effects.create();
            try (Nodes nodes = new Nodes(beans)) {
                beans.select(Parking.class).get().park(UUID.randomUUID(), parked, false, null);
                nodes.start();
                eventually()
                        .until(() ->
                                Effects.strings("SELECT id FROM outbox_event").isEmpty());
                return Effects.all();
            }
        }

        /** The copy with another reason for being there, or with none, as an earlier release has parked it. */
        private OutboxMessage because(Map<String, String> purpose) {
            OutboxMessage.Builder message = OutboxMessage.about(copy.aggregateType(), copy.aggregateId())
                    .channel("payments@billing")
                    .type(copy.type())
                    .payload(copy.payload().orElseThrow());
            Map<String, String> headers = new HashMap<>(copy.headers());
            assertThat(headers.remove("outbox.unknown-to")).isEqualTo("billing");
            headers.putAll(purpose);
            headers.forEach(message::header);
            return message.build();
        }

        @Test
        void theRepublishedEventReachesIt() {
            assertThat(effectsOf(copy)).containsExactly("refunded");
        }

        @Test
        void anEarlierReleasesCopyReachesIt() {
            assertThat(effectsOf(because(Map.of()))).containsExactly("refunded");
        }

        @ParameterizedTest
        @CsvSource({"outbox.taken-by, refunds", "outbox.unknown-to, 'billing,refunds'"})
        void aConsumerThatGotTheEventOrACopyOfItsOwnGetsNoOther(String header, String value) {
            assertThat(effectsOf(because(Map.of(header, value)))).isEmpty();
        }
    }
}
