package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.eeoutbox.tests.guides.Output.assertThrown;
import static org.eeoutbox.tests.guides.Tutorial.INVOICES;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;
import static org.eeoutbox.tests.guides.Tutorial.TOTAL;

import java.io.IOException;
import java.util.Map;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PublishingGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/events.md");

    private static Project shop() throws IOException {
        return new Project().java(PAGE.java("class Checkout"));
    }

    @Test
    void firedAndAppendedEventsArePublishedOrRejected() throws Exception {
        Project project = shop().java("""
                @ApplicationScoped
                public class Imports {
                    @Inject Outbox outbox;
                    @Transactional public void add(byte[] bytes) { %s }
                }
                """, PAGE.java("outbox.append"));
        try (Application shop = project.deploy()) {
            shop.call("Checkout", "pay", ORDER, TOTAL);
            shop.call("Imports", "add", (Object) "{\"total\":10}".getBytes(UTF_8));
            Object paid = shop.create("Checkout$OrderPaid", ORDER, TOTAL);
            assertThrown("""
                    org.eeoutbox.OutboxTransactionRequiredException: The event order.paid was fired without a transaction. Call from a method marked @Transactional, or from an EJB.
                    """, () -> shop.events().fire(paid));
            assertThrown("""
                    org.eeoutbox.OutboxPayloadException: The payload of an event of type order.placed has 2000000 bytes; the limit is 1000000 (outbox.payload.max-bytes). Send a reference to the data, or raise the limit here and at the broker.
                    """, () -> shop.call("Imports", "add", (Object) new byte[2_000_000]));
            shop.outbox().relay();

            assertThat(shop.outbox().published())
                    .extracting(OutboxMessage::aggregateId, Application::payload)
                    .containsExactly(
                            tuple(ORDER.toString(), PAGE.block("json", "amount").strip()),
                            tuple("42", "{\"total\":10}"));
            shop.assertRows(INVOICES, "10.00");
        }
    }

    @Test
    void aChannelWithoutConsumerOrConnectorFailsTheDeployment() throws Exception {
        Project project = shop().edit("Checkout", "\"orders\"", "\"payments\"");

        assertThrown("""
                    Events are published on the channel 'payments', which has no connector: set 'mp.messaging.outgoing.payments.connector', such as outbox-kafka, add an @Incoming consumer for local delivery, or …
                    """, project::deploy);
    }

    @Test
    void eachKindOfEventClassIsPublishedWithItsIdAndHeaders() throws Exception {
        Project project = new Project()
                .java("package com.acme;\npublic record Shipped(String number) {}")
                .properties(PAGE.properties("com.acme.Shipped"))
                .java(
                        "@ApplicationScoped public class Invoices { @PersistenceContext EntityManager em; %s }",
                        PAGE.java("InvoiceWritten"))
                .java(PAGE.java("record LinePacked"))
                .java(PAGE.java("record OrderShipped"))
                .java("import java.security.Principal;\n%s", PAGE.java("class UserHeader"))
                .java("@Dependent public class Login { @Produces java.security.Principal user = () -> \"alice\"; }");
        try (Application shop = project.deploy()) {
            shop.fire(shop.create("com.acme.Shipped", "S-1"));
            shop.call("Invoices", "write", shop.create("Invoice"));
            shop.fire(shop.create("LinePacked", ORDER, 2));
            shop.fire(shop.create("OrderShipped", ORDER, "eu"));
            shop.outbox().relay();

            Map<String, String> user = Map.of("user", "alice", "outbox_fields", "{}");
            assertThat(shop.outbox().published())
                    .extracting(OutboxMessage::type, OutboxMessage::aggregateId, OutboxMessage::headers)
                    .containsExactly(
                            tuple("shipment.shipped", "S-1", user),
                            tuple(
                                    "invoice.written",
                                    shop.rows("SELECT id FROM invoice").get(0),
                                    user),
                            tuple("line.packed", ORDER + ":2", user),
                            tuple(
                                    "order.shipped",
                                    ORDER.toString(),
                                    Map.of("user", "alice", "region", "eu", "outbox_fields", "{}")));
        }
    }

    @Test
    void aClassThatWouldLoseAFieldFailsTheDeployment() throws Exception {
        Project project = shop().java("""
                        @Outboxed(aggregate = "order", type = "order.refunded", channel = "orders")
                        public class Refund { @AggregateId public String orderId = "42"; private BigDecimal amount = TEN; }
                        """);

        assertThrown(
                "JSON-B omits the fields [amount] of shop.Refund from the payload. Make the class a record …",
                project::deploy);
    }
}
