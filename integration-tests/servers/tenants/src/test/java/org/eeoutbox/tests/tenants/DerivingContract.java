package org.eeoutbox.tests.tenants;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** For a bean that derives a missing tenant from a header. */
interface DerivingContract extends KafkaContract {

    @Test
    default void theBeanDerivesTheTenantOfARecordWithoutOne() {
        long order = app().newOrder();

        app().produce(order, 1, Map.of("tenant", "globex"));

        app().awaitInvoices(order, "globex 1");
    }
}
