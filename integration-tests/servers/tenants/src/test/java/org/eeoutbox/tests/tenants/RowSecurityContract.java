package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.tenants.Application.await;
import static org.eeoutbox.tests.tenants.Databases.SHARED;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.eeoutbox.tests.tenants.app.Secured;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's policy, with its consumer and those of {@link Secured}. Both tenants have the accounts 1 to 4. */
interface RowSecurityContract {
    String BALANCES = "SELECT concat(tenant, ' ', sum(balance)) FROM account GROUP BY tenant ORDER BY tenant";

    Application app();

    @BeforeEach
    default void openAccounts() {
        execute("DELETE FROM account; DELETE FROM prepared; INSERT INTO account"
                + " SELECT tenant, id, 0 FROM unnest(ARRAY['acme', 'globex']) tenant, generate_series(1, 4) id");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "payments",
                "transactional",
                "ejb",
                "delegated-required",
                "delegated-ejb",
                "delegated-inbox",
                "nested-required",
                "nested-new",
                "nested-ejb"
            })
    default void fortyUpdatesTakeEffectInTheirTenantsRows(String kind) {
        payForty(kind);

        awaitBalances("acme 20", "globex 2000");
        assertThat(strings("SELECT tx FROM prepared"))
                .hasSizeGreaterThanOrEqualTo(40)
                .doesNotHaveDuplicates();
    }

    @Test
    default void aBatchIsPreparedOnce() {
        app().databases().pause(SHARED, "batched", true);
        payForty("batched");

        app().databases().pause(SHARED, "batched", false);

        awaitBalances("acme 20", "globex 2000");
        assertThat(strings("SELECT tx FROM prepared")).hasSizeBetween(2, 39).doesNotHaveDuplicates();
    }

    @Test
    default void theInboxSwitchesToAnotherTenantAndBack() {
        pay("nested-partner", "acme", 1, 5);

        awaitBalances("acme 10", "globex 5");
    }

    /** The channel allows one attempt, and would skip an event that fails for another reason. */
    @Test
    default void anEventIsKeptWhileItsTransactionCannotBePrepared() throws IOException {
        execute("ALTER TABLE prepared ADD CONSTRAINT broken CHECK (tenant <> 'acme')");
        try {
            pay("transactional", "acme", 1, 1);
            pay("transactional", "globex", 1, 2);

            awaitBalances("acme 0", "globex 2");
            await().untilAsserted(() -> assertThat(strings("SELECT error FROM outbox_quarantine"))
                    .singleElement()
                    .asString()
                    .contains("Tenants.afterBegin for 'acme' has failed"));
        } finally {
            execute("ALTER TABLE prepared DROP CONSTRAINT broken");
        }
        app().databases().outboxctl(SHARED, "republish --tenant acme --reason repaired --yes");

        awaitBalances("acme 1", "globex 2");
    }

    @Test
    default void theDeploymentIsWarnedOfAUserTransaction() throws IOException {
        assertThat(app().log())
                .filteredOn(line -> line.contains("OUTBOX-172"))
                .singleElement()
                .asString()
                .contains("[" + Secured.BeanManaged.class.getName() + "]");
    }

    private void payForty(String kind) {
        for (int i = 0; i < 20; i++) {
            pay(kind, "acme", 1 + i % 4, 1);
            pay(kind, "globex", 1 + i % 4, 100);
        }
    }

    private void pay(String kind, String tenant, int account, int amount) {
        app().call("pay", Map.of("kind", kind, "tenant", tenant, "account", account, "amount", amount));
    }

    private void awaitBalances(String... expected) {
        await().untilAsserted(() -> assertThat(strings(BALANCES)).containsExactly(expected));
    }

    private void execute(String sql) {
        app().databases().execute(SHARED, sql);
    }

    private List<String> strings(String query) {
        return app().databases().strings(SHARED, query);
    }
}
