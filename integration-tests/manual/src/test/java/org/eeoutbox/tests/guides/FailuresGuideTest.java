package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FailuresGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/retries.md", "", "## Retries");

    @RegisterExtension
    static final Guide AFTER_RETRIES = new Guide("topics/retries.md", "## Pause a consumer", "")
            .notRun("ON CONFLICT", "It is PostgreSQL's syntax, for a table that the tutorial does not have.");

    /** The shop of the page's incident. Its effects are the rows of the table {@code effect}. */
    static Project shop() throws IOException {
        return new Project()
                .without("Orders")
                .properties(Tutorial.SHORT_DELAYS)
                .java("""
                        @Outboxed(aggregate = "order", type = "item.ordered", channel = "orders")
                        public record ItemOrdered(@AggregateId long orderId, String item) {}
                        """)
                .java("""
                        @Entity
                        public class Effect {
                            @Id @GeneratedValue(strategy = GenerationType.IDENTITY) long id;
                            String consumer;
                            String item;

                            public Effect() {}
                            Effect(String consumer, ItemOrdered event) { this.consumer = consumer; item = event.item(); }
                        }
                        """)
                .java("""
                        @ApplicationScoped
                        public class Billing {
                            @PersistenceContext EntityManager em;
                            volatile boolean fixed;

                            public void fix() { fixed = true; }

                            @Incoming("orders") @Idempotent("billing")
                            public void on(ItemOrdered event) throws InterruptedException {
                                em.persist(new Effect("billing", event));
                                if (!fixed && event.item().equals("tea")) throw new IllegalStateException("No tax rate for tea");
                                if (!fixed && event.item().equals("slow")) Thread.sleep(Long.MAX_VALUE);
                            }
                        }
                        """)
                .java("""
                        @ApplicationScoped
                        public class Shipping {
                            @PersistenceContext EntityManager em;

                            @Incoming("orders") @Idempotent("shipping")
                            public void on(ItemOrdered event) { em.persist(new Effect("shipping", event)); }
                        }
                        """);
    }

    static String itemsOf(String consumer) {
        return "SELECT item FROM effect WHERE consumer = '" + consumer + "' ORDER BY id";
    }

    @Test
    void theIncidentGoesAsPrinted() throws Exception {
        try (Application shop =
                shop().properties("outbox.consumer.orders.attempts.max=3").deploy()) {
            shop.fire(shop.create("ItemOrdered", 42, "tea"), shop.create("ItemOrdered", 42, "cups"));
            shop.startNode();

            shop.assertPrinted("INFO OUTBOX-200 Relay started for channels 'orders' and the parked events of 'billing',"
                    + " 'shipping': 2 workers per channel, batches of up to 1000 events, a heartbeat every ….");
            shop.assertPrinted(PAGE.block("text", "OUTBOX-334"));
            shop.assertPrinted(
                    "WARNING OUTBOX-216 … failed in the consumer 'billing' (attempts counted: 1); retrying in …");
            shop.assertPrinted(PAGE.block("text", "OUTBOX-217"));
            assertThat(shop.printed()).noneMatch(line -> line.contains("OUTBOX-210"));
            shop.assertSession(PAGE.block("console", "degraded"));
            shop.assertSession(PAGE.block("console", "outboxctl find"));
            assertThat(shop.outboxctl(PAGE.block("sh", "--state waiting"))).containsPattern("order 42 +2 ");
            shop.assertRows(itemsOf("shipping"), "tea", "cups");
            shop.assertRows(itemsOf("billing"));

            shop.call("Billing", "fix");
            shop.assertSession(PAGE.block("console", "outboxctl republish"));

            shop.assertRows(itemsOf("billing"), "tea", "cups");
            shop.assertRows(itemsOf("shipping"), "tea", "cups");
            shop.assertSession("""
                    $ outboxctl status
                    CHANNEL  CONSUMER  STATE  PENDING  WAITING  QUARANTINED  BLOCKED  OLDEST PENDING  REASON
                    orders             ok     0        0        0            0        0 s             No event is late, blocked or quarantined.
                    orders   billing   ok     0        0        0            0        0 s             No event is late, blocked or quarantined.
                    orders   shipping  ok     0        0        0            0        0 s             No event is late, blocked or quarantined.
                    """);
            shop.assertPrinted(PAGE.block("text", "OUTBOX-362"));
            assertThat(shop.printed())
                    .filteredOn(line -> line.contains("OUTBOX-362"))
                    .hasSize(1);
        }
    }

    @Test
    void aPausedConsumerCatchesUpInOrder() throws Exception {
        List<String> commands =
                AFTER_RETRIES.block("sh", "outboxctl pause").lines().toList();
        try (Application shop = shop().deploy()) {
            shop.startNode();
            assertThat(shop.outboxctl(commands.get(0))).contains("the other consumers go on");
            shop.assertPrinted("INFO OUTBOX-370 The consumer 'billing' of channel 'orders' is paused on this node. …");
            shop.fire(shop.create("ItemOrdered", 42, "cups"), shop.create("ItemOrdered", 42, "milk"));
            shop.assertRows(itemsOf("shipping"), "cups", "milk");
            shop.assertRows(itemsOf("billing"));

            shop.outboxctl(commands.get(1));

            shop.assertRows(itemsOf("billing"), "cups", "milk");
        }
    }

    @Test
    void aHangingCallIsLoggedAndInterrupted() throws Exception {
        Project project = shop().without("Shipping")
                .properties("outbox.consumer.orders.slow-after=100ms")
                .properties(AFTER_RETRIES.properties("timeout").replace("5min", "1s"));
        try (Application shop = project.deploy()) {
            shop.fire(shop.create("ItemOrdered", 42, "slow"));
            shop.startNode();

            shop.assertPrinted("""
                    WARNING OUTBOX-332 The consumer 'billing' (shop.Billing.on) has been running for … with event 01a2bfbd-c67e-7d8b-996b-df7e3da96838 (item.ordered, sequence 1) of channel 'orders', at …. It is interrupted after 1 s.
                    """);
            shop.assertPrinted("""
                    WARNING OUTBOX-323 The consumer 'billing' (shop.Billing.on) failed on event 01a2bfbd-c67e-7d8b-996b-df7e3da96838 (item.ordered, sequence 1) of channel 'orders'.
                    org.eeoutbox.relay.delivery.schedule.CallTimeoutException: The call of shop.Billing.on was interrupted: it has exceeded 'outbox.consumer.orders.timeout' (1 s).
                    """);
            shop.call("Billing", "fix");
            shop.assertRows(itemsOf("billing"), "slow");
        }
    }
}
