package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.guides.Tutorial.INVOICES;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;
import static org.eeoutbox.tests.guides.Tutorial.TOTAL;

import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ConceptsGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("guide/02-concepts.md");

    private static Project shop() throws IOException {
        return new Project()
                .java(PAGE.java("record OrderPlaced"))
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
                        """, PAGE.java("em.persist(order)"))
                .java(Tutorial.BILLING, PAGE.java("Invoice.of(event)"))
                .java(PAGE.java("record OrderCancelled"));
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
            shop.assertSession(PAGE.block("console", "outboxctl inspect"));
        }
    }

    @Test
    void aFailedEventIsParkedAndADeclinedOrderIsCancelled() throws Exception {
        String saga = PAGE.java("InvoiceDeclined");
        assertThat(Guide.read("examples/orders/src/main/java/org/eeoutbox/examples/orders/DeclinedOrders.java"))
                .containsIgnoringWhitespaces(saga);
        Project project = shop().properties("mp.messaging.incoming.invoices.connector=outbox-kafka")
                .java("@ConsumedEvent(type = \"invoice.declined\") public record InvoiceDeclined(UUID orderId) {}")
                .java("@ApplicationScoped public class DeclinedOrders { @Inject Orders orders; %s }", saga);
        try (Application shop = project.deploy()) {
            shop.execute("ALTER TABLE invoice ADD CHECK (total < 10)");
            shop.call("Orders", "place", ORDER, TOTAL);
            shop.outbox().relay();
            assertThat(shop.outbox().parked()).hasSize(1);

            shop.outbox().receive("invoices", shop.create("InvoiceDeclined", ORDER));
            shop.assertRows("SELECT id FROM purchase");
        }
    }
}
