package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Duration;
import org.eeoutbox.testing.server.ServerOutbox;
import org.eeoutbox.testing.server.internal.DeliveryWatches;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares the page with the tests on Payara, and checks its promises on a node in this process. */
class ServerTestsGuideTest {
    @RegisterExtension
    static final Guide PAGE =
            new Guide("topics/server-tests.md").notRun("<dependency>", "ExistingTestsIT builds a project with it.");

    private static final String ON_PAYARA =
            "integration-tests/servers/payara/src/test/java/org/eeoutbox/tests/payara/awaiting/";

    @Test
    void theSamplesAreTheArquillianTests() {
        assertThat(Guide.read(ON_PAYARA + "RunAsConsumerIT.java"))
                .containsIgnoringWhitespaces(PAGE.java("addAsLibrary"), PAGE.java("@Test"));
        assertThat(Guide.read(ON_PAYARA + "AnonymousConsumerIT.java"))
                .containsIgnoringWhitespaces(
                        PAGE.block("text", "billing"), PAGE.java("ThrownBy").replace(";", ""));
    }

    @Test
    void aFailureConcernsOnlyItsOwnTestAndAggregate() throws Exception {
        Project project = new Project()
                .edit(
                        "Billing",
                        "em.persist(",
                        "if (event.total().signum() == 0) throw new org.eeoutbox.PermanentFailureException(\"Free\"); em.persist(");
        try (Application shop = project.deploy(ServerOutbox.class, DeliveryWatches.class)) {
            shop.startNode();
            ServerOutbox outbox = shop.beans().select(ServerOutbox.class).get();
            Object free = shop.create("OrderPlaced", Tutorial.ORDER, BigDecimal.ZERO);
            Object successor = shop.create("OrderPlaced", Tutorial.ORDER, BigDecimal.ONE);

            assertThatThrownBy(() -> outbox.awaitDelivery(() -> shop.fire(free)))
                    .hasMessageStartingWith("The consumer 'billing'")
                    .hasRootCauseMessage("Free");
            assertThat(shop.outbox().quarantined()).hasSize(1);
            assertThatThrownBy(() -> outbox.awaitDelivery(() -> shop.fire(successor)))
                    .hasMessageContainingAll("its own aggregate ids", "is quarantined", "Free");

            outbox.awaitDelivery(() -> shop.call("Orders", "place", BigDecimal.TEN));
            assertThat(shop.rows(Tutorial.INVOICES)).containsExactly("10.00");
        }
    }

    @Test
    void nothingPassesWithoutAConsumersResult() throws Exception {
        try (Application shop = new Project().deploy(ServerOutbox.class, DeliveryWatches.class)) {
            ServerOutbox outbox = shop.beans().select(ServerOutbox.class).get();

            assertThatThrownBy(() -> outbox.awaitDelivery(Duration.ZERO, () -> {}))
                    .hasMessageContaining("No event was committed");
            assertThatThrownBy(() ->
                            outbox.awaitDelivery(Duration.ZERO, () -> shop.call("Orders", "place", BigDecimal.TEN)))
                    .hasMessageContaining("of type 'order.placed' on channel 'orders' is due");
            assertThatThrownBy(() -> outbox.awaitDelivery(Duration.ZERO, () -> {
                        shop.call("Orders", "place", BigDecimal.TEN);
                        shop.execute("DELETE FROM outbox_event");
                    }))
                    .hasMessageContaining("has left the outbox, but the consumer 'billing'");
        }
    }
}
