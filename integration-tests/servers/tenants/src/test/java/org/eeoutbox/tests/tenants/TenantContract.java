package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.tenants.Application.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every style, with local delivery and through a broker. */
interface TenantContract {
    List<String> BOTH = List.of("acme", "globex");

    Application app();

    @Test
    default void eachInvoiceIsWrittenToTheTenantOfItsEvent() {
        long order = app().newOrder();

        app().place("acme", order, 1);
        app().place("globex", order, 2);
        app().place("acme", order, 3);

        app().awaitInvoices(order, "acme 1", "acme 3", "globex 2");
    }

    /** The transaction is already committing when it is suspended for {@code Tenants.storeOf}. */
    @Test
    default void anEntityCallbackFiresAsItsTenant() {
        long order = app().newOrder();

        app().call("callback", Map.of("tenant", "acme", "order", order, "total", 1));
        app().call("callback", Map.of("tenant", "globex", "order", order, "total", 2));

        app().awaitInvoices(order, "acme 1", "globex 2");
    }

    @Test
    default void firingWithoutATenantFails() {
        long order = app().newOrder();

        assertThatThrownBy(() -> app().call("fire", Map.of("channel", "orders", "order", order, "total", 1)))
                .hasMessageContaining("Tenants");

        app().place("acme", order, 2);
        app().awaitInvoices(order, "acme 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "imports"})
    default void aPoisonEventBlocksOnlyItsOwnTenantsAggregate(String channel) {
        long order = app().newOrder();
        app().fire(channel, "acme", order, -1);
        app().fire(channel, "acme", order, 2);
        await().until(() -> Boolean.parseBoolean(app().call("failed", Map.of("order", order))));

        app().fire(channel, "globex", order, 3);
        app().fire(channel, "globex", order, 4);
        app().awaitInvoices(order, "globex 3", "globex 4");

        app().call("allow", Map.of("order", order));
        app().awaitInvoices(order, "acme -1", "acme 2", "globex 3", "globex 4");
    }

    @Test
    default void batchesOfInterleavedEventsNeverMixTenants() {
        Databases databases = app().databases();
        List<Long> orders = Stream.generate(app()::newOrder).limit(3).toList();
        BOTH.forEach(tenant -> databases.pause(databases.storeOf(tenant), "imports", true));
        for (int total = 1; total <= 5; total++) {
            for (long order : orders) {
                app().fire("imports", "acme", order, total);
                app().fire("imports", "globex", order, 100 + total);
            }
        }

        BOTH.forEach(tenant -> databases.pause(databases.storeOf(tenant), "imports", false));

        String[] expected = Stream.concat(
                        IntStream.rangeClosed(1, 5).mapToObj(total -> "acme " + total),
                        IntStream.rangeClosed(101, 105).mapToObj(total -> "globex " + total))
                .toArray(String[]::new);
        orders.forEach(order -> app().awaitInvoices(order, expected));
        assertThat(databases.invoices("tx", "orderid >= " + orders.get(0)).stream()
                        .distinct()
                        .map(tenantAndTransaction -> tenantAndTransaction.split(" ", -1)[1]))
                .as("the transactions of each tenant")
                .doesNotHaveDuplicates()
                .hasSizeLessThan(orders.size() * expected.length);
    }

    @Test
    default void erasingLeavesAnotherTenantsAggregate() throws IOException {
        Databases databases = app().databases();
        long order = app().newOrder();
        BOTH.forEach(tenant -> databases.pause(databases.storeOf(tenant), "imports", true));
        app().fire("imports", "acme", order, 1);
        app().fire("imports", "globex", order, 2);

        databases.outboxctl(
                databases.storeOf("acme"),
                "erase imports order " + order + " --tenant acme --include-unpublished --reason test --yes");

        BOTH.forEach(tenant -> databases.pause(databases.storeOf(tenant), "imports", false));
        app().fire("imports", "acme", order, 3);
        app().awaitInvoices(order, "acme 3", "globex 2");
    }

    @Test
    default void cancellingLeavesAnotherTenantsScheduledEvent() {
        Databases databases = app().databases();
        long order = app().newOrder();
        app().call("schedule", Map.of("tenant", "acme", "order", order, "total", 1));
        app().call("schedule", Map.of("tenant", "globex", "order", order, "total", 2));

        assertThat(app().call("cancel", Map.of("tenant", "acme", "order", order)))
                .isEqualTo("1");

        String scheduled = " WHERE type = 'payment.overdue'";
        for (String store : BOTH.stream().map(databases::storeOf).distinct().toList()) {
            assertThat(databases.strings(store, "SELECT aggregateid FROM outbox_waiting" + scheduled))
                    .isSubsetOf("globex/" + order);
            databases.execute(store, "UPDATE outbox_waiting SET available_at = now()" + scheduled);
        }
        app().awaitInvoices(order, "globex 2");
    }
}
