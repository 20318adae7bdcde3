package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FailuresGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/retries.md", "## Parking", "")
            .notRun("ON CONFLICT", "It is PostgreSQL's syntax, for a table that the tutorial does not have.");

    /** A shop whose billing fails for tea. Its effects are the rows of the table {@code effect}. */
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
    void aFailingEventIsParkedQuarantinedAndRepublished() throws Exception {
        try (Application shop =
                shop().properties("outbox.consumer.orders.attempts.max=3").deploy()) {
            shop.fire(shop.create("ItemOrdered", 42, "tea"), shop.create("ItemOrdered", 42, "cups"));
            shop.startNode();

            shop.assertPrinted("INFO OUTBOX-200 Relay started for channels 'orders' and the parked events of 'billing',"
                    + " 'shipping': 2 workers per channel, batches of up to 1000 events, a heartbeat every ….");
            shop.assertPrinted("""
                    WARNING OUTBOX-323 The consumer 'billing' (shop.Billing.on) failed on event 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 (item.ordered, sequence 1) of channel 'orders'.
                    java.lang.IllegalStateException: No tax rate for tea
                    WARNING OUTBOX-334 Event 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 (item.ordered, sequence 1) of channel 'orders' has failed in the consumer 'billing'. It is parked for that consumer, and the others go on.
                    """);
            shop.assertPrinted(
                    "WARNING OUTBOX-216 … failed in the consumer 'billing' (attempts counted: 1); retrying in …");
            shop.assertPrinted("""
                    SEVERE OUTBOX-217 Event 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 (item.ordered, sequence 1) of channel 'orders' failed in the consumer 'billing' and is in quarantine after 3 attempts (IllegalStateException). Inspect it with 'outboxctl show 01a2bfbf-1cec-70cc-84bd-c53daa1808b7', then retry, repair or discard it.
                    """);
            assertThat(shop.printed()).noneMatch(line -> line.contains("OUTBOX-210"));
            shop.assertSession("""
                    $ outboxctl status
                    CHANNEL  CONSUMER  STATE     PENDING  WAITING  QUARANTINED  BLOCKED  OLDEST PENDING  REASON
                    orders             degraded  0        1        1            1        0 s             Its consumer 'billing' needs attention; see that row.
                    orders   billing   degraded  0        1        1            1        0 s             1 event is quarantined after IllegalStateException. Fix the cause and retry it, or repair or discard it.
                    orders   shipping  ok        0        0        0            0        0 s             No event is late, blocked or quarantined.
                    For billing on orders, item.ordered of order 42: outboxctl show 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 --consumer billing
                    """);
            shop.assertSession("""
                    $ outboxctl find
                    ID                                    CHANNEL  CONSUMER  AGGREGATE  SEQUENCE  TYPE          SINCE                        WAITING  ATTEMPTS  ERROR
                    01a2bfbf-1cec-70cc-84bd-c53daa1808b7  orders   billing   order 42   1         item.ordered  2026-12-29T03:01:45.121517Z           3         IllegalStateException: shop.Billing.on: java.lang.IllegalStateException: No tax rate for tea
                    """);
            assertThat(shop.outboxctl(PAGE.block("sh", "--state waiting"))).containsPattern("order 42 +2 ");
            shop.assertRows(itemsOf("shipping"), "tea", "cups");
            shop.assertRows(itemsOf("billing"));

            shop.call("Billing", "fix");
            shop.assertSession("""
                    $ outboxctl retry 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 --consumer billing --reason "tax rate added"
                    Event 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 (item.ordered of order 42) for the consumer 'billing' will be retried now, followed by its successors.
                    """);

            shop.assertRows(itemsOf("billing"), "tea", "cups");
            shop.assertRows(itemsOf("shipping"), "tea", "cups");
            shop.assertSession("""
                    $ outboxctl status
                    CHANNEL  CONSUMER  STATE  PENDING  WAITING  QUARANTINED  BLOCKED  OLDEST PENDING  REASON
                    orders             ok     0        0        0            0        0 s             No event is late, blocked or quarantined.
                    orders   billing   ok     0        0        0            0        0 s             No event is late, blocked or quarantined.
                    orders   shipping  ok     0        0        0            0        0 s             No event is late, blocked or quarantined.
                    """);
            shop.assertPrinted("""
                    INFO OUTBOX-362 Event 01a2bfbf-1cec-70cc-84bd-c53daa1808b7 (item.ordered, sequence 1) of channel 'orders' has been processed by the consumer 'billing' after all.
                    """);
            assertThat(shop.printed())
                    .filteredOn(line -> line.contains("OUTBOX-362"))
                    .hasSize(1);
        }
    }

    @Test
    void aPausedConsumerCatchesUpInOrder() throws Exception {
        List<String> commands = """
                    outboxctl pause orders --consumer billing --reason "the tax service is down"
                    outboxctl resume orders --consumer billing --reason "it is back"
                    """.lines().toList();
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
                .properties(PAGE.properties("timeout").replace("5min", "1s"));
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
