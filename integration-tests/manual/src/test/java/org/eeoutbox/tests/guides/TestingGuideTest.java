package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TestingGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/test-kit.md");

    private static final String ORDERS_TEST = """
            package shop;

            import static java.math.BigDecimal.ONE;
            import static java.math.BigDecimal.TEN;
            import static org.assertj.core.api.Assertions.assertThat;

            import jakarta.inject.Inject;
            import org.eeoutbox.testing.junit.OutboxTest;
            import org.eeoutbox.testing.junit.TestOutbox;
            import org.junit.jupiter.api.Test;

            @OutboxTest
            class OrdersTest {

                @Inject
                Orders orders;

                @Test
                void billsCommittedOrdersOnly(TestOutbox outbox) {
                    orders.place(TEN);
                    outbox.inRolledBackTransaction(() -> orders.place(ONE));

                    outbox.relay();

                    assertThat(outbox.published(OrderPlaced.class)).extracting(OrderPlaced::total).containsExactly(TEN);
                    assertThat(orders.invoices()).hasSize(1);
                }
            }
            """;

    private static final String PARKING = """
            provider.respondWith(503);
            orders.place(TEN);
            outbox.relay();
            assertThat(outbox.parked()).hasSize(1);

            provider.respondWith(200);
            outbox.relay();
            assertThat(outbox.parked()).isEmpty();
            """;

    @Test
    void theDependencyIsThatOfTheTutorial() {
        assertThat(Guide.read("examples/quickstart/pom.xml"))
                .containsIgnoringWhitespaces(PAGE.block("xml", "outbox-testing"));
    }

    @Test
    void theTutorialsPermanentFailureIsQuarantined() throws Exception {
        String check = Guide.quote("guide/01-getting-started.md", "java", "PermanentFailureException");
        new Project()
                .edit("Billing", "package shop;", "package shop; import org.eeoutbox.PermanentFailureException;")
                .edit("Billing", "em.persist(", check + "em.persist(")
                .test(Guide.quote("guide/01-getting-started.md", "java", "class BillingTest"))
                .runTests();
    }

    /** The first test passes with the mailer too, so one project serves all. */
    @Test
    void theSamplesPass() throws Exception {
        Output output = new Project()
                .java(Guide.quote("topics/retries.md", "java", "class Mailer"))
                .properties(Guide.quote("topics/retries.md", "properties", "The mailer tries"))
                .java("""
                        @ApplicationScoped
                        public class HttpMailProvider implements Mailer.MailProvider {
                            public int send(OrderPlaced order) { return 200; }
                        }
                        """)
                .test(Tutorial.FAKE_MAIL_PROVIDER)
                .test(ORDERS_TEST)
                .test("""
                        %s
                        class MailerTest {
                            @Inject Orders orders;
                            @Inject FakeMailProvider provider;

                            @Test void outageAndParking(TestOutbox outbox) {
                                %s
                                %s
                            }

                            @Test void failure(TestOutbox outbox) {
                                provider.respondWith(503);
                                orders.place(TEN);
                                outbox.relay();
                                System.out.println(org.assertj.core.api.Assertions.catchThrowable(outbox::relay));
                            }
                        }
                        """, PAGE.java("exclude ="), PAGE.java("failChannel"), PARKING)
                .runTests();

        output.assertPrinted("""
                    org.eeoutbox.testing.junit.ConsumerFailedException: A consumer of channel 'orders@mailer' failed on an event of type 'order.placed': java.lang.IllegalStateException: The provider has answered 503.
                    """);
    }

    @Test
    void theSampleForTenantsPasses() throws Exception {
        new Project()
                .java("""
                        @ApplicationScoped
                        public class ShopTenants implements Tenants {
                            static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

                            public Optional<String> current() { return Optional.ofNullable(CURRENT.get()); }
                            public boolean exists(String tenant) { return true; }

                            public void runAs(String tenant, Runnable call) {
                                String before = CURRENT.get();
                                CURRENT.set(tenant);
                                try { call.run(); } finally { CURRENT.set(before); }
                            }
                        }
                        """)
                .edit("Invoice", "public long id;", "public long id; public String tenant = ShopTenants.CURRENT.get();")
                .edit(
                        "Orders",
                        "FROM Invoice i\", Invoice.class)",
                        "FROM Invoice i WHERE i.tenant = ?1\", Invoice.class).setParameter(1, ShopTenants.CURRENT.get())")
                .test(
                        "@OutboxTest class TenantsTest { @Inject Orders orders; @Test void tenants(TestOutbox outbox) { %s } }",
                        PAGE.java("forTenant"))
                .runTests();
    }
}
