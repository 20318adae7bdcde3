package org.eeoutbox.tests.payara.awaiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.security.PermitAll;
import jakarta.ejb.AccessLocalException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.server.ServerOutbox;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The test of docs/topics/server-tests.md fails while its consumer lacks a role. */
@ArquillianTest
class AnonymousConsumerIT {
    @Stateless
    @PermitAll
    public static class Billing {
        @Inject
        GuardedShop.Invoices invoices;

        @Incoming("orders")
        @Idempotent("billing")
        public void on(GuardedShop.OrderPlaced event) {
            invoices.create(event);
        }
    }

    @Deployment
    static WebArchive war() {
        WebArchive war = new TestWar()
                .outbox()
                .classes(GuardedShop.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.table.schema", "anonymous_consumer")
                .build();

        return war.addAsLibrary(ServerOutbox.jar());
    }

    @Inject
    GuardedShop.Orders orders;

    @Inject
    GuardedShop.Invoices invoices;

    @Inject
    ServerOutbox outbox;

    @Test
    void theMissingRoleIsTheCause() {
        assertThatThrownBy(() -> outbox.awaitDelivery(() -> orders.place("order-1")))
                .hasCauseInstanceOf(AccessLocalException.class)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(
                        "The consumer 'billing' of channel 'orders' failed on an event of type 'order.placed': jakarta.ejb.AccessLocalException: Client not authorized for this invocation");

        assertThat(invoices.all()).isEmpty();
    }
}
