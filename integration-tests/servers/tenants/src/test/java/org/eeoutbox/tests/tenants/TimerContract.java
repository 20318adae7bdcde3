package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.eeoutbox.tests.tenants.app.Timers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One transaction for several tenants, in every style. The jobs are those of {@link Timers}, which catches their exceptions. */
interface TimerContract {

    Application app();

    @ParameterizedTest
    @ValueSource(strings = {"bill", "project", "save", "schedule", "inbox"})
    default void aSecondTenantInTheTransactionRollsItBack(String job) {
        long order = invoiceBoth();

        String result = run(job, order);

        assertNothingIsBilled(order + 1);
        assertThat(scheduled(order + 1)).isEmpty();
        assertThat(result)
                .startsWith("rolled back")
                .contains("as the tenant 'globex'", "opened for 'acme'", "inside Tenants.runAs()", "NOT_SUPPORTED");
    }

    @Test
    default void oneTenantsRowsDoNotCancelAnothersEvents() {
        long order = invoiceBoth();
        TenantContract.BOTH.forEach(
                tenant -> app().call("schedule", Map.of("tenant", tenant, "order", order + 1, "total", 1)));

        String result = run("cancel", order);

        assertThat(scheduled(order + 1)).containsExactlyInAnyOrder("acme/" + (order + 1), "globex/" + (order + 1));
        assertThat(result).startsWith("rolled back").contains("was cancelled as the tenant 'globex'");
    }

    @Test
    default void aWriteAfterTheLastEventIsNoticed() {
        long order = invoiceBoth();

        String result = run("save-last", order);

        assertNothingIsBilled(order + 1);
        assertThat(result).startsWith("rolled back");
    }

    @Test
    default void aTransactionForEachTenantBillsEachItsOwn() {
        long order = invoiceBoth();

        assertThat(run("apart", order)).isEqualTo("committed");

        app().awaitInvoices(order + 1, "acme 1", "globex 2");
    }

    /** Returns an order with the invoices "acme 1" and "globex 2". The next order is free. */
    default long invoiceBoth() {
        long order = app().newOrder();
        app().newOrder();
        app().place("acme", order, 1);
        app().place("globex", order, 2);
        app().awaitInvoices(order, "acme 1", "globex 2");
        return order;
    }

    default String run(String job, long order) {
        return app().call("timer", Map.of("job", job, "order", order));
    }

    /** Whatever the timer had committed would arrive before these later events of the same aggregates. */
    private void assertNothingIsBilled(long order) {
        app().place("acme", order, 98);
        app().place("globex", order, 99);
        Application.await().until(() -> app().databases().invoices(order).containsAll(List.of("acme 98", "globex 99")));
        assertThat(app().databases().invoices(order)).containsExactly("acme 98", "globex 99");
    }

    private List<String> scheduled(long order) {
        Databases databases = app().databases();
        String query = "SELECT aggregateid FROM outbox_waiting WHERE aggregateid LIKE '%/" + order + "'";
        return TenantContract.BOTH.stream()
                .map(databases::storeOf)
                .distinct()
                .flatMap(store -> databases.strings(store, query).stream())
                .toList();
    }
}
