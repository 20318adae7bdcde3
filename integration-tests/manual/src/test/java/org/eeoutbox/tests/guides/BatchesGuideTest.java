package org.eeoutbox.tests.guides;

import static org.eeoutbox.tests.guides.Tutorial.ORDER;

import java.io.IOException;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class BatchesGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/batches.md");

    /** An invoice notes its transaction, and one of 13 fails. */
    private static Project shop() throws IOException {
        return new Project()
                .properties(PAGE.properties("batch-size"))
                // Batches would otherwise shrink on a slow machine.
                .properties("outbox.consumer.orders.slow-after=1h")
                .edit("Invoice", "static Invoice of(OrderPlaced order) {", """
                        public String transactionKey = "";

                        static Invoice of(OrderPlaced order) {
                            if (order.total().intValue() == 13) throw new IllegalStateException("No tax rate for tea");
                        """)
                .edit("Invoice", "return invoice;", """
                        invoice.transactionKey = jakarta.enterprise.inject.spi.CDI.current()
                                .select(jakarta.transaction.TransactionSynchronizationRegistry.class).get()
                                .getTransactionKey().toString();
                        return invoice;
                        """);
    }

    private static void placeOrders(Application shop, int from, int to) throws ReflectiveOperationException {
        Object[] events = new Object[to - from + 1];
        for (int i = 0; i < events.length; i++) {
            events[i] = shop.create("OrderPlaced", ORDER, BigDecimal.valueOf(from + i));
        }
        shop.fire(events);
    }

    @Test
    void eventsShareTransactionsUntilOneFails() throws Exception {
        try (Application shop = shop().deploy()) {
            placeOrders(shop, 1, 10);
            shop.startNode();
            shop.assertRows("SELECT COUNT(*), COUNT(DISTINCT transactionKey) < 10 FROM invoice", "10 TRUE");

            placeOrders(shop, 11, 13);
            shop.assertPrinted("""
                    INFO OUTBOX-347 A batch of … events of channel 'orders' was rolled back for the consumer 'billing' (IllegalStateException). They are delivered singly.
                    WARNING OUTBOX-323 The consumer 'billing' (shop.Billing.on) failed on event 01a2bfbd-e749-76e0-bff1-101ff24d80f3 (order.placed, sequence 13) of channel 'orders'.
                    java.lang.IllegalStateException: No tax rate for tea
                    """);
            shop.assertRows("SELECT COUNT(*), MAX(total) FROM invoice", "12 12.00");
        }
    }

    @Test
    void aTransactionalObserverEndsTheBatches() throws Exception {
        Project project = shop().edit(
                        "Billing",
                        "em.persist(Invoice.of(event));",
                        "Invoice invoice = Invoice.of(event); em.persist(invoice); written.fire(invoice);")
                .edit(
                        "Billing",
                        "EntityManager em;",
                        "EntityManager em; @jakarta.inject.Inject jakarta.enterprise.event.Event<Invoice> written;")
                .java("""
                        @ApplicationScoped
                        public class Mailer {
                            void on(@Observes(during = TransactionPhase.AFTER_SUCCESS) Invoice invoice) {}
                        }
                        """);
        try (Application shop = project.deploy()) {
            placeOrders(shop, 1, 10);
            shop.startNode();

            shop.assertRows("SELECT COUNT(DISTINCT transactionKey) FROM invoice", "10");
            shop.assertPrinted("""
                    WARNING OUTBOX-346 The consumer 'billing' gets its events singly despite 'outbox.consumer.orders.batch-size', since it fires an event that shop.Mailer observes during AFTER_SUCCESS.
                    """);
        }
    }
}
