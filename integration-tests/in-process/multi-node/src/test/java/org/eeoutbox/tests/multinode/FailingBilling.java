package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.simulation.host.ProductionDatabase;

/** Needs a service for all but every fourth quantity, and always fails for a negative one. */
@ApplicationScoped
class FailingBilling {

    static volatile boolean serviceIsDown;

    @Incoming("orders")
    @Idempotent("billing")
    void on(Shop.Placed event) {
        if (event.quantity() < 0) {
            throw new IllegalArgumentException("The quantity is negative.");
        }
        if (serviceIsDown && event.quantity() % 4 != 0) {
            throw new IllegalStateException("The tax service is down.");
        }
        Shop.effect(effectOf(event));
    }

    private static String effectOf(Shop.Placed event) {
        return "billing " + event.order() + " " + event.quantity();
    }

    static void assertBilledOnceAndInOrder(ProductionDatabase database, List<Shop.Placed> events) throws SQLException {
        List<String> effects = database.strings("SELECT name FROM effect ORDER BY id");
        assertThat(effects).hasSameSizeAs(events);
        for (Shop.Placed event : events) {
            assertThat(effects)
                    .containsSubsequence(events.stream()
                            .filter(other -> other.order().equals(event.order()))
                            .map(FailingBilling::effectOf)
                            .toList());
        }
    }
}
