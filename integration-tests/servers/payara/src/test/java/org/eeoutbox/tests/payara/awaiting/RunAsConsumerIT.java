package org.eeoutbox.tests.payara.awaiting;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RunAs;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.testing.server.ServerOutbox;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The test of docs/topics/server-tests.md passes once its consumer has a role. */
@ArquillianTest
class RunAsConsumerIT {
    @Stateless
    @PermitAll
    @RunAs("billing")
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
                .config("outbox.table.schema", "run_as_consumer")
                .build();
        String roles = Markdown.page("docs/topics/security.md").code("xml").get(0);
        war.addAsWebInfResource(new StringAsset(roles), "glassfish-web.xml");
        return war.addAsLibrary(ServerOutbox.jar());
    }

    @Inject
    GuardedShop.Orders orders;

    @Inject
    GuardedShop.Invoices invoices;

    @Inject
    ServerOutbox outbox;

    @Test
    void anOrderIsBilled() {
        outbox.awaitDelivery(() -> orders.place("order-1"));

        assertThat(invoices.all()).contains("order-1");
    }
}
