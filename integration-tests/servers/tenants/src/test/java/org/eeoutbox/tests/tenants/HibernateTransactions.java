package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.tenants.Application.await;
import static org.eeoutbox.tests.tenants.Setup.Option.NO_DEFAULT_TENANT;
import static org.eeoutbox.tests.tenants.Setup.Option.TIMERS;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.eeoutbox.lab.Http;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The tenant of a transaction in each of Hibernate's styles. A subclass starts the server. */
abstract class HibernateTransactions {
    private static final String RECORD_INSERTS = """
            CREATE TABLE inserts (id text, seen text);
            CREATE FUNCTION record_insert() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              INSERT INTO inserts VALUES (NEW.aggregateid, NEW.sequence || ' ' || current_query());
              RETURN NULL;
            END $$;
            CREATE TRIGGER recorded AFTER INSERT ON outbox_event FOR EACH ROW EXECUTE FUNCTION record_insert();
            """;

    static Server server;

    @AfterAll
    static void stop() {
        server.close();
    }

    @Nested
    class ColumnTimers extends Deployed implements OneStoreTimerContract {
        ColumnTimers() {
            super(server, Style.COLUMN, TIMERS);
        }

        @Test
        void theRootTenantFiresForAnyTenant() {
            long order = invoiceBoth();

            assertThat(run("root", order)).isEqualTo("committed");

            app().awaitInvoices(order + 1, "acme 3", "globex 3");
        }

        @Test
        void theEntitysInsertDrawsTheSequence() {
            Databases databases = app().databases();
            String store = databases.storeOf("acme");
            databases.execute(store, RECORD_INSERTS);
            try {
                long order = invoiceBoth();

                assertThat(databases.strings(store, "SELECT seen FROM inserts WHERE id LIKE '%" + order + "'"))
                        .hasSize(2)
                        .allMatch(seen -> seen.startsWith("1 WITH v AS "));
            } finally {
                databases.execute(store, "DROP FUNCTION record_insert CASCADE");
            }
        }
    }

    @Nested
    class SchemaTimers extends Deployed implements OneStoreTimerContract {
        SchemaTimers() {
            super(server, Style.SCHEMA, TIMERS, NO_DEFAULT_TENANT);
        }
    }

    @Nested
    class DatabaseTimers extends Deployed implements TimerContract {
        DatabaseTimers() {
            super(server, Style.DATABASE, TIMERS);
        }

        @Test
        void aCaughtEventForASecondStoreRollsTheTransactionBack() {
            assertThat(run("two-stores", invoiceBoth()))
                    .startsWith("rolled back")
                    .contains("Use a transaction for each store");
        }
    }

    @Nested
    class RowSecurity extends Deployed implements RowSecurityContract {
        RowSecurity() {
            super(server, Style.ROW_SECURITY);
        }
    }

    /** The purchases of its README, on the server's own database. */
    @Nested
    class ExampleTimer {
        @Test
        void eachTenantIsBilledItsOwnPurchase() throws Exception {
            Path war = Path.of("../../../examples/tenants/target/tenants.war");
            server.process.deploy(war);
            try {
                buy("acme", "id=43&total=30");
                buy("globex", "id=43&total=40");

                await().untilAsserted(() -> {
                    assertThat(invoices("acme")).containsOnlyOnce("\"total\"").contains("\"total\":30");
                    assertThat(invoices("globex")).containsOnlyOnce("\"total\"").contains("\"total\":40");
                });
            } finally {
                server.process.undeploy(war);
            }
        }

        private void buy(String tenant, String form) throws Exception {
            send(request(tenant, "purchases")
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form)));
        }

        private String invoices(String tenant) throws Exception {
            return send(request(tenant, "orders/invoices"));
        }

        private HttpRequest.Builder request(String tenant, String path) {
            return HttpRequest.newBuilder(server.process.uri().resolve("tenants/api/" + path))
                    .header("Tenant", tenant);
        }

        private String send(HttpRequest.Builder request) throws Exception {
            HttpResponse<String> response = Http.client().send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isLessThan(300);
            return response.body();
        }
    }
}
