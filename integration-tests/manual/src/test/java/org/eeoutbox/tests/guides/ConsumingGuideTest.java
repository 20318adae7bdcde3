package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.TEN;
import static org.eeoutbox.tests.guides.Output.assertThrown;
import static org.eeoutbox.tests.guides.Tutorial.INVOICES;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;
import static org.eeoutbox.tests.guides.Tutorial.TOTAL;

import java.io.IOException;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ConsumingGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/consumers.md");

    private static Project shop() throws IOException {
        return new Project();
    }

    @Test
    void eachConsumerGetsTheEventsOfItsParameter() throws Exception {
        Project project = shop().java(Guide.quote("topics/events.md", "java", "class Checkout"))
                .java("@ApplicationScoped public class Audit { %s }", PAGE.java("String json"));
        try (Application shop = project.deploy()) {
            shop.call("Orders", "place", TEN);
            shop.call("Checkout", "pay", ORDER, TOTAL);
            shop.outbox().relay();
            shop.outbox().redeliver();

            shop.assertRows(INVOICES, "10.00");
            shop.assertPrinted("""
                    INFO OUTBOX-320 The consumers of channel 'orders' receive their events by local delivery.
                    """ + PAGE.block("text", "order.paid"));
            OutboxMessage newer = OutboxMessage.about("order", "42")
                    .type("order.placed")
                    .version(2)
                    .channel("orders")
                    .json("{}")
                    .build();

            assertThrown("""
                    org.eeoutbox.OutboxPayloadException: An event of type 'order.placed' has version 2, and the consumer reads version 1. Upgrade the consumer.
                    """, () -> shop.outbox().receive(newer));
        }
    }

    @Test
    void anotherServiceReadsTheTopicAndUpcastsOlderEvents() throws Exception {
        Project project = shop().without("Orders")
                .properties(PAGE.properties("bootstrap.servers"))
                .java(PAGE.java("class AddCurrency"))
                .java("""
                        @ConsumedEvent(type = "order.placed", version = 2)
                        public record OrderPlaced(UUID orderId, BigDecimal total, String currency) {}
                        """)
                .edit("Invoice", "return invoice;", "System.out.println(order.currency()); return invoice;");
        try (Application billing = project.deploy()) {
            billing.outbox().receive("orders", "order.placed", "{\"total\":19.99}");

            billing.assertRows(INVOICES, "19.99");
            billing.assertPrinted(
                    "INFO OUTBOX-320 … from 'mp.messaging.incoming.orders.*', in the group 'billing.orders'.\nEUR");
        }
    }

    @Test
    void eightCallsRunAtOnce() throws Exception {
        Project project = shop().properties(PAGE.properties("concurrency"))
                // Spare threads would otherwise make up for a lower concurrency.
                .properties("outbox.consumer.orders.slow-after=1h\noutbox.consumer.orders.timeout=2h")
                .java("""
                        public class Meeting {
                            static final java.util.concurrent.Phaser CALLS = new java.util.concurrent.Phaser(8);
                        }
                        """)
                .edit("Invoice", "return invoice;", "Meeting.CALLS.arriveAndAwaitAdvance(); return invoice;");
        try (Application shop = project.deploy()) {
            for (int i = 0; i < 8; i++) {
                shop.call("Orders", "place", TEN);
            }
            shop.startNode();

            shop.assertRows("SELECT COUNT(*) FROM invoice", "8");
        }
    }
}
