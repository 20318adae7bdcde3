package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What needs Hibernate or PostgreSQL runs on servers, in integration-tests/servers/tenants. */
@Tag("full")
class TenantGuidesTest {
    private static final String ON_SERVERS = "The tenants' WildFlyIT runs it, with Hibernate and PostgreSQL.";

    @RegisterExtension
    static final Guide TENANTS = new Guide("topics/tenants.md", "", "## A tenant column");

    @RegisterExtension
    static final Guide COLUMN = new Guide("topics/tenants.md", "## A tenant column", "## A schema per tenant")
            .notRun("class TenantResolver", ON_SERVERS)
            .notRun("@TenantId", ON_SERVERS)
            .notRun("hibernate.tenant_identifier_resolver", ON_SERVERS);

    @RegisterExtension
    static final Guide SCHEMA = new Guide("topics/tenants.md", "## A schema per tenant", "## Row-level security")
            .notRun("class TenantSchemas", ON_SERVERS)
            .notRun("hibernate.multi_tenant_connection_provider", ON_SERVERS)
            .notRun("outbox.table.schema", ON_SERVERS);

    @RegisterExtension
    static final Guide ROW_SECURITY = new Guide(
                    "topics/tenants.md", "## Row-level security", "## Missing and unknown tenants")
            .notRun("CREATE POLICY", ON_SERVERS)
            .notRun("class SecuredTenants", ON_SERVERS)
            .notRun("shared-cache-mode", ON_SERVERS);

    @RegisterExtension
    static final Guide STATE = new Guide("topics/tenants.md", "## Missing and unknown tenants", "");

    @RegisterExtension
    static final Guide TIMERS = new Guide("topics/tenants/timers.md");

    @Test
    void anEventTravelsWithItsTenant() throws Exception {
        try (Application shop = shop(STATE.java("derive("))
                .edit("Billing", "on(OrderPlaced event) {", """
                        on(OrderPlaced event, org.eeoutbox.EventMetadata metadata) {
                            System.out.println("billed for " + TenantContext.get().orElseThrow());
                            new java.util.TreeMap<>(metadata.attributes())
                                    .forEach((name, value) -> System.out.println(name + "=" + value));""")
                .properties("outbox.source=/shop")
                .deploy()) {
            Output.assertThrown("""
                    org.eeoutbox.OutboxMessageException: The event order.placed was fired without a tenant: Tenants.current() is empty on this thread. Enter the tenant before the transaction begins, for example with Tenants.runAs().
                    """, () -> shop.call("Orders", "place", TEN));

            shop.outbox().runAs("acme", () -> shop.call("Orders", "place", TEN));
            shop.outbox().relay();
            shop.assertPrinted("billed for acme\n" + TENANTS.block("text", "outboxtenant="));
            assertThat(shop.outboxctl(TENANTS.block("sh", "--tenant"))).contains("order.placed");

            shop.outbox()
                    .receive(OutboxMessage.about("order", "43")
                            .type("order.placed")
                            .channel("orders")
                            .header("tenant", "globex")
                            .json("{\"orderId\":43,\"total\":10}")
                            .build());
            shop.assertPrinted("billed for globex");
        }
    }

    @Test
    void anUnknownTenantsEventIsKeptAndARetiredOnesIsDropped() throws Exception {
        try (Application shop = shop(STATE.java("isRetired"))
                .java("""
                        @ApplicationScoped public class Requests {
                            @Inject Tenants tenants;
                            @Inject Orders orders;
                            public void place(String tenant) { tenants.runAs(tenant, () -> orders.place(TEN)); }
                        }""")
                .properties("shop.tenants=acme,initech\nshop.retired=initech")
                .deploy()) {
            for (String tenant : new String[] {"acme", "globex", "initech"}) {
                shop.call("Requests", "place", tenant);
            }

            shop.startNode();

            shop.assertPrinted("""
                    WARNING OUTBOX-350 The consumer 'billing' cannot process event 01a2bfbf-5881-72d0-97da-da2f1773bf5d (order.placed, sequence 1) of channel 'orders', which is kept. The event's tenant 'globex' is unknown. Add the tenant, so that Tenants.exists accepts it. If it has left, return true from Tenants.isRetired, which drops its events. Until then, a broker's later events wait for this one, unless the channel has on-failure=park.
                    """);
            shop.assertPrinted("""
                    WARNING OUTBOX-339 Dropped event 7c3ce586-ed08-4099-9f12-e84649ac0412 (order.placed, sequence 1) of channel 'orders', since Tenants.isRetired says that its tenant 'initech' has left.
                    """);
            shop.assertRows(
                    "SELECT aggregateid FROM outbox_published ORDER BY 1", "acme/42", "globex/42", "initech/42");
            shop.assertRows("SELECT channel, aggregateid FROM outbox_waiting", "orders@billing globex/42");
            shop.assertRows("SELECT total FROM invoice", "10.00");

            shop.outboxctl(STATE.block("sh", "erase-tenant"));
            shop.assertRows("SELECT aggregateid FROM outbox_published ORDER BY 1", "globex/42", "initech/42");
        }
    }

    @Test
    void aTimerBillsEachTenantInItsOwnColumn() throws Exception {
        String listener = COLUMN.block("xml", "eclipselink")
                .replaceFirst("<property name=\"(.*)\" value=\".*\\.(\\w+)\"/>", "$1=shop.$2");
        try (Application shop = shop("").without("Orders", "Invoice")
                .java(COLUMN.java("class TenantListener"))
                .java(COLUMN.java("class MultitenantInvoice"))
                .edit("Billing", "Invoice.of(event)", "new MultitenantInvoice()")
                .java(TIMERS.java("class BillingTimer"))
                .java(TIMERS.java("class PartnerTenants"))
                .java("""
                        @ApplicationScoped @Transactional public class Purchases {
                            @PersistenceContext EntityManager em;
                            @Inject Event<OrderPlaced> placed;
                            public void billAll() {
                                em.createQuery("SELECT i FROM MultitenantInvoice i").getResultList();
                                placed.fire(new OrderPlaced(1, TEN));
                            }
                            public void billPartner(BigDecimal total) { %s }
                        }""", TIMERS.java("PartnerTenants.fireFor"))
                .properties(listener)
                .deploy()) {
            shop.call("BillingTimer", "bill");
            shop.outbox().runAs("acme", () -> shop.call("Purchases", "billPartner", TEN));
            shop.outbox().relay();

            shop.assertRows("SELECT tenant FROM invoice ORDER BY 1", "acme", "globex", "globex");
            Output.assertThrown(
                    """
                    The event order.placed was fired as the tenant 'globex', but the transaction's persistence context was opened for 'acme' and not for 'globex', so it reads and writes the wrong tenant's rows. The transaction is rolled back. …
                    """,
                    () -> shop.outbox().inTransaction(() -> {
                        shop.outbox().runAs("acme", () -> shop.call("Purchases", "billAll"));
                        shop.outbox().runAs("globex", () -> shop.call("Purchases", "billAll"));
                    }));
        }
    }

    @Test
    void theAccountsWorkOnTheKitWithABeanWithoutAfterBegin() throws Exception {
        try (Application shop = shop("").java(ROW_SECURITY.java("class Account {"))
                .java(ROW_SECURITY.java("class Accounts"))
                .deploy()) {
            shop.execute("INSERT INTO account (id, balance) VALUES (7, 0)");

            shop.outbox().runAs("acme", () -> shop.call("Accounts", "pay", 7L, 500L));
            shop.outbox().relay();

            shop.assertRows("SELECT balance FROM account", "500");
        }
    }

    /** The kit has one database, so this cannot show which store has the event; {@code CopiedDatabaseIT} does. */
    @Test
    void aBeanListsStoresAndNamesAnotherForATenant() throws Exception {
        try (Application shop = new Project()
                .java(TENANTS.java("class TenantContext"))
                .java(Guide.quote("topics/tenants/database.md", "java", "class DatabaseTenants"))
                .edit(
                        "DatabaseTenants",
                        "implements Tenants {",
                        "implements Tenants {\n" + Guide.quote("topics/tenants/database.md", "java", "storeOf"))
                .java("""
                        public class TenantDatabases {
                            static javax.sql.DataSource of(String tenant) {
                                try { return javax.naming.InitialContext.doLookup("java:/jdbc/tenants/" + tenant); }
                                catch (javax.naming.NamingException e) { throw new IllegalStateException(e); }
                            }
                        }""")
                .properties("shop.tenants=acme,next\nshop.store.acme=next")
                .deploy()) {
            shop.outbox().runAs("acme", () -> shop.call("Orders", "place", TEN));
            shop.outbox().relay();

            shop.assertRows("SELECT total FROM invoice", "10.00");
            assertThat(shop.call("DatabaseTenants", "storeOf", "acme")).isEqualTo(Optional.of("next"));
        }
    }

    /** The tutorial with the guide's bean, one more method in that, and order 42 as its only order. */
    private static Project shop(String method) throws IOException {
        return new Project()
                .java(TENANTS.java("class TenantContext"))
                .java(TENANTS.java("class ShopTenants"))
                .edit("ShopTenants", "implements Tenants {", "implements Tenants {\n" + method)
                .edit("OrderPlaced", "UUID orderId", "long orderId")
                .edit("Orders", "UUID.randomUUID()", "42")
                .properties("shop.tenants=acme,globex");
    }
}
