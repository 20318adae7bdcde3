package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.guides.Tutorial.INVOICES;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;
import static org.eeoutbox.tests.guides.Tutorial.TOTAL;

import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks what guide/02-concepts.md explains without code. */
class ConceptsGuideTest {
    private static Project shop() throws IOException {
        return new Project()
                .java("""
                        @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
                        public record OrderPlaced(@AggregateId UUID orderId, BigDecimal total) {}
                        """)
                .java("""
                        @Entity @Table(name = "purchase")
                        public class Order {
                            @Id String id;
                            @Column(precision = 12, scale = 2) BigDecimal total;
                            UUID getId() { return UUID.fromString(id); }
                            BigDecimal getTotal() { return total; }
                        }
                        """)
                .java("""
                        @ApplicationScoped @Transactional
                        public class Orders {
                            @PersistenceContext EntityManager em;
                            @Inject Event<OrderPlaced> placed;

                            public void place(UUID id, BigDecimal total) {
                                Order order = new Order();
                                order.id = id.toString();
                                order.total = total;
                                %s
                            }

                            public void cancel(UUID id) { em.remove(em.find(Order.class, id.toString())); }
                        }
                        """, """
                        em.persist(order);
                        placed.fire(new OrderPlaced(order.getId(), order.getTotal())); // same transaction
                        """)
                .java(Tutorial.BILLING, """
                        @Incoming("orders")
                        @Idempotent("billing")
                        public void on(OrderPlaced event) {
                            em.persist(Invoice.of(event));
                        }
                        """)
                .java("""
                        record OrderCancelled(UUID orderId, String reason) {} // says what happened
                        record OrderUpdated(Order entity) {}                  // makes consumers guess, and turns your table into their API
                        """);
    }

    @Test
    void anEventCommitsWithItsDataAndTakesEffectOnce() throws Exception {
        try (Application shop = shop().deploy()) {
            shop.call("Orders", "place", ORDER, TOTAL);
            shop.outbox().inRolledBackTransaction(() -> shop.call("Orders", "place", UUID.randomUUID(), TEN));
            shop.outbox().relay();
            shop.outbox().redeliver();

            shop.assertRows("SELECT total FROM purchase", "19.99");
            shop.assertRows(INVOICES, "19.99");
            shop.assertSession("""
                        $ outboxctl inspect 7c9e6679-7425-40de-944b-e07fc1f90ae7
                        order 7c9e6679-7425-40de-944b-e07fc1f90ae7: 1 event in this database
                          billing: 1 processed

                        #1 order.placed 01a2bfbf-5a58-798e-b262-5d6c4837c35b
                          published on orders, occurred 2026-12-29T03:01:58Z
                          billing: processed 2026-12-29T03:01:58Z. Its effect is committed.
                        """);
        }
    }

    @Test
    void aFailedEventIsParkedAndADeclinedOrderIsCancelled() throws Exception {
        String saga = """
                        @Incoming("invoices")
                        @Idempotent("declined-orders")
                        public void cancel(InvoiceDeclined event) {
                            orders.cancel(event.orderId());
                        }
                        """;
        assertThat(Guide.read("examples/orders/src/main/java/org/eeoutbox/examples/orders/DeclinedOrders.java"))
                .containsIgnoringWhitespaces(saga);
        Project project = shop().properties("mp.messaging.incoming.invoices.connector=outbox-kafka")
                .java("@ConsumedEvent(type = \"invoice.declined\") public record InvoiceDeclined(UUID orderId) {}")
                .java("@ApplicationScoped public class DeclinedOrders { @Inject Orders orders; %s }", saga);
        try (Application shop = project.deploy()) {
            shop.execute("ALTER TABLE invoice ADD CHECK (total < 10)");
            shop.call("Orders", "place", ORDER, TOTAL);
            shop.outbox().expectFailures();
            shop.outbox().relay();
            assertThat(shop.outbox().parked()).hasSize(1);

            shop.outbox().receive("invoices", shop.create("InvoiceDeclined", ORDER));
            shop.assertRows("SELECT id FROM purchase");
        }
    }
}
