package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.tenants.Application.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Events in another store than their tenant's, with the manual's classes on WildFly. */
class CopiedDatabaseIT {
    private static final String SANDBOX = "umbrella";
    private static final String MAKE_DUE = "UPDATE outbox_waiting SET available_at = now()";

    private static Server server;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        server = Server.wildFly(WildFly.in(directory));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Nested
    class CopyLocal extends Copies {
        CopyLocal() {
            super();
        }
    }

    @Nested
    class CopyKafka extends Copies {
        CopyKafka() {
            super(Setup.Option.KAFKA);
        }
    }

    abstract static class Copies extends Deployed {
        Copies(Setup.Option... options) {
            super(server, Style.DATABASE, options);
        }

        @Test
        void aCopyKeepsTheEventThatItsOriginalHasCancelled() throws IOException {
            Databases databases = app().databases();
            long order = app().newOrder();
            app().call("schedule", Map.of("tenant", "acme", "order", order, "total", 1));
            copy("acme", SANDBOX);
            await().ignoreException(Application.Failure.class)
                    .until(() -> app().call("cancel", Map.of("tenant", "acme", "order", order)), "1"::equals);
            databases.execute(SANDBOX, MAKE_DUE);

            app().setTenants("acme", "globex", SANDBOX);

            String kept =
                    "SELECT concat(aggregateid, ' ', attempts) FROM outbox_waiting WHERE error_kind = 'wrong-store'";
            await().until(() -> !databases.invoices(order).isEmpty()
                    || !databases.strings(SANDBOX, kept).isEmpty());
            app().place(SANDBOX, order, 2);
            app().place("acme", order, 3);
            app().awaitInvoices(order, "acme 3", SANDBOX + " 2");
            await().untilAsserted(
                            () -> assertThat(databases.strings(SANDBOX, kept)).containsExactly("acme/" + order + " 0"));
            assertThat(app().log())
                    .anyMatch(line -> line.contains("OUTBOX-360") && line.contains("'acme' has the store 'acme'"));

            databases.outboxctl(SANDBOX, "erase-tenant acme --reason test --yes");

            String left = "SELECT aggregateid FROM outbox_waiting UNION SELECT aggregateid FROM outbox_event"
                    + " UNION SELECT aggregateid FROM outbox_published";
            assertThat(databases.strings(SANDBOX, left)).containsExactly(SANDBOX + "/" + order);
            assertThat(databases.strings("acme", left)).contains("acme/" + order);
        }

        @Test
        void whatATenantHasLeftInTheDefaultStoreIsDelivered() {
            Databases databases = app().databases();
            long order = app().newOrder();
            app().call("schedule", Map.of("tenant", "globex", "order", order, "total", 1));
            String move = "WITH w AS (DELETE FROM outbox_waiting RETURNING *) SELECT format('INSERT INTO outbox_waiting"
                    + " SELECT * FROM json_populate_record(NULL::outbox_waiting, %L)', row_to_json(w)) FROM w";
            databases.strings("globex", move).forEach(insert -> databases.execute(Databases.SHARED, insert));

            databases.execute(Databases.SHARED, MAKE_DUE);

            app().awaitInvoices(order, "globex 1");
        }

        private void copy(String original, String name) {
            Databases databases = app().databases();
            databases.execute("postgres", "DROP DATABASE " + name + " WITH (FORCE)");
            databases.execute("postgres", "ALTER DATABASE " + original + " ALLOW_CONNECTIONS false");
            databases.execute(
                    "postgres",
                    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + original + "'");
            databases.execute("postgres", "CREATE DATABASE " + name + " TEMPLATE " + original);
            databases.execute("postgres", "ALTER DATABASE " + original + " ALLOW_CONNECTIONS true");
        }
    }
}
