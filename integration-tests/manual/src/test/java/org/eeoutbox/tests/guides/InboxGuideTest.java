package org.eeoutbox.tests.guides;

import static org.eeoutbox.tests.guides.Tutorial.INVOICES;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;
import static org.eeoutbox.tests.guides.Tutorial.TOTAL;

import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class InboxGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/inbox.md");

    /** Events can only be out of order if they come through a broker. */
    private static Project consumingService() throws IOException {
        return new Project()
                .without("Orders")
                .java("@ConsumedEvent(type = \"order.placed\") public record OrderPlaced(BigDecimal total) {}")
                .properties(Guide.quote("topics/consumers.md", "properties", "bootstrap.servers"));
    }

    @Test
    void aRedeliveredEventTakesEffectOnce() throws Exception {
        Project project = new Project().properties(PAGE.properties("retention"));
        try (Application shop = project.deploy()) {
            shop.fire(shop.create("OrderPlaced", ORDER, TOTAL));
            shop.outbox().relay();
            shop.outbox().redeliver();

            shop.assertRows(INVOICES, "19.99");
            shop.assertPrinted("""
                    FINE OUTBOX-304 Event 01a2bfbf-5a58-798e-b262-5d6c4837c35b, sequence 1, is a duplicate and is skipped (consumer 'billing').
                    """);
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
    void anEventThatIsOutOfOrderIsLoggedAndProcessed() throws Exception {
        try (Application billing = consumingService().deploy()) {
            billing.startNode().receive("orders", event("7", 1), event("7", 2), event("7", 4));

            billing.assertRows(INVOICES, "1.00", "2.00", "4.00");
            billing.assertPrinted(PAGE.block("text", "OUTBOX-301"));
        }
    }

    @Test
    void aRejectedEventWaitsForItsPredecessorOrForARepair() throws Exception {
        Project project = consumingService()
                .properties(PAGE.properties("order=reject"))
                .properties("outbox.attempts.max=1")
                // The breaker would hold each last attempt back for some seconds.
                .properties("outbox.consumer.circuit-breaker=false");
        try (Application billing = project.deploy()) {
            Node node = billing.startNode();
            node.receive("orders", event("7", 1), event("7", 2), event("7", 4));
            String copy = billing.quarantined();
            billing.assertRows(INVOICES, "1.00", "2.00");

            node.receive("orders", event("7", 3));
            billing.assertRows(INVOICES, "1.00", "2.00", "3.00");
            billing.outboxctl("outboxctl republish " + copy + " --reason late");
            billing.assertRows(INVOICES, "1.00", "2.00", "3.00", "4.00");

            billing.execute("DELETE FROM invoice");
            node.receive("orders", event("8", 1), event("8", 2), event("8", 4));
            billing.outboxctl(PAGE.block("sh", "outboxctl repair").replace("ID", billing.listedId()));
            billing.assertRows(INVOICES, "1.00", "2.00", "4.00");
        }
    }

    /** Its total is its sequence. */
    @SuppressWarnings("InlineFormatString") // A long template.
    private static Node.KafkaRecord event(String order, int sequence) {
        String headers = "ce_specversion 1.0 ce_id %s ce_source /shop ce_type order.placed ce_schemaversion 1"
                + " ce_aggregatetype order ce_subject %s ce_sequence %d ce_previoussequence %d";
        return Node.record(
                "orders",
                order,
                "{\"total\":" + sequence + "}",
                headers.formatted(UUID.randomUUID(), order, sequence, sequence - 1)
                        .split(" ", -1));
    }
}
