package org.eeoutbox.tests.guides;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class IsolationGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/isolation.md");

    private static final String BILLED = "SELECT COUNT(*) FROM effect WHERE consumer = 'billing'";

    private static Project shop() throws IOException {
        return FailuresGuideTest.shop();
    }

    /** The times are shorter here than on the page. */
    @Test
    void aHangingConsumerIsDivertedUntilACallSucceeds() throws Exception {
        try (Application shop = shop().properties(PAGE.properties("park-slower-than"))
                .properties("outbox.consumer.orders.timeout=2s")
                .deploy()) {
            shop.fire(shop.create("ItemOrdered", 42, "slow"), shop.create("ItemOrdered", 42, "cups"));
            shop.startNode();

            shop.assertPrinted(PAGE.block("text", "OUTBOX-373").replace("for 5 s", "for …"));
            shop.assertRows(FailuresGuideTest.itemsOf("shipping"), "slow", "cups");
            shop.call("Billing", "fix");
            shop.assertRows(FailuresGuideTest.itemsOf("billing"), "slow", "cups");
            shop.assertPrinted("""
                    INFO OUTBOX-374 The consumer 'billing' of channel 'orders' is no longer diverted.
                    """);
        }
    }

    @Test
    void theCircuitBreakerOpensAndCloses() throws Exception {
        try (Application shop =
                shop().properties("outbox.consumer.orders.attempts.max=1000").deploy()) {
            for (int order = 1; order <= 8; order++) {
                shop.fire(shop.create("ItemOrdered", order, "tea"));
            }
            shop.startNode();

            shop.assertPrinted(PAGE.block("text", "OUTBOX-375"));
            shop.call("Billing", "fix");
            shop.assertRows(BILLED, "8");
            shop.assertPrinted("""
                    INFO OUTBOX-376 The circuit breaker of the consumer 'billing' of channel 'orders' is closed, since a call has succeeded.
                    """);
        }
    }
}
