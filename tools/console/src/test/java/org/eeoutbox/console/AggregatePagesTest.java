package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search box, the aggregate's page, and reprocessing. */
@Tag("smoke")
class AggregatePagesTest extends EmbeddedConsole {

    private static Reply search(Client client, String text) {
        return client.get("search?" + new Parameters(Map.of("id", text)).query());
    }

    private static List<String> states(Reply page) {
        return page.html().select("[data-consumer]").stream()
                .map(row -> row.attr("data-consumer") + " "
                        + row.expectFirst(".badge").text())
                .toList();
    }

    /** The published event is order 42's. Billing has parked it as the poison event, and shipping has processed it. */
    static void parkOrder42() {
        TABLES.sql("DELETE FROM outbox_waiting");
        TABLES.sql("DELETE FROM outbox_audit");
        TABLES.park("orders@billing", Tables.PUBLISHED.toString());
        TABLES.sql("UPDATE outbox_published SET channel = 'orders'");
        ConsoleRoute.names("quarantine published blocked")
                .forEach(table ->
                        TABLES.sql("UPDATE outbox_" + table + " SET aggregatetype = 'order', aggregateid = '42'"));
        TABLES.sql("UPDATE outbox_quarantine SET stack_trace = ?", "at Billing.bill " + Tables.MARKUP);
        TABLES.processed("orders", "shipping", Tables.PUBLISHED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"42", " 42 ", "order 42"})
    void anAggregatesIdOpensItsPage(String text) {
        parkOrder42();

        Reply page = search(VIEWER, text);

        assertThat(page.response().uri().getPath()).startsWith("/shop/ops/aggregate/");
        assertThat(states(page)).containsExactly("billing quarantined", "shipping processed");
        assertThat(page.html().select(".summary").text()).isEqualTo("billing 1 quarantined shipping 1 processed");
        assertThat(page.text()).contains("5 attempts", "at Billing.bill " + Tables.MARKUP);
        assertThat(page.text()).doesNotContain("Repair", "Reprocess");
        assertThat(page.html().select("x-text")).isEmpty();
    }

    @Test
    void anEventsIdOpensItsPageInAnySpelling() {
        parkOrder42();
        String id = Tables.PUBLISHED.toString();

        for (String text : List.of(id, id.replace("-", ""), "urn:uuid:" + id, Tables.POISON.toString())) {
            Reply page = search(VIEWER, text);
            assertThat(page.response().uri().getPath()).as(text).startsWith("/shop/ops/event/");
            assertThat(states(page)).containsExactly("billing quarantined", "shipping processed");
        }
    }

    @Test
    void severalMatchesAreListed() {
        parkOrder42();
        TABLES.addPending();
        TABLES.sql("UPDATE outbox_event SET aggregatetype = ?, aggregateid = '42'", Tables.MARKUP);

        Reply list = search(VIEWER, "42");

        assertThat(list.html().select("main li a").eachText())
                .containsExactlyInAnyOrder("order 42", Tables.MARKUP + " 42");
        assertThat(list.html().select("main li a").eachAttr("href"))
                .allSatisfy(link -> assertThat(VIEWER.get(link).html().select("[data-event]"))
                        .hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"43", "", " ", "%", "a/b", "a b c", "\0", "019aa000-0000-7000-8000-000000000001"})
    void noTextIsAnInvalidRequest(String text) {
        String query = new Parameters(Map.of("id", text)).query();

        assertThat(search(VIEWER, text).status()).isEqualTo(200);
        assertThat(search(VIEWER, text + "x".repeat(2_000)).text()).contains("Nothing has the ID", "outbox.retention");
        assertThat(VIEWER.get("api/search?" + query).json().getJsonArray("aggregates"))
                .isEmpty();
    }

    @Test
    void theEventsPageTakesAnAggregatesIdToo() {
        parkOrder42();

        assertThat(VIEWER.get("event?id=42").response().uri().getPath()).startsWith("/shop/ops/aggregate/");
        assertThat(VIEWER.get("event?id=43").text()).contains("Nothing has the ID");
        assertThat(VIEWER.get("api/event?id=42").status()).isEqualTo(404);
    }

    @Test
    void aTenantIsGivenInTheBoxOrBesideIt() {
        TenantStores.reset();
        Client viewer = new Client(BASE.resolve(TenantStores.PATH), "viewer");
        String stored = TenantStores.LISTED
                .sql("SELECT aggregateid FROM outbox_published")
                .get(0);
        Parameters beside = new Parameters(Map.of("id", Tables.MARKUP, "tenant", Tables.MARKUP));

        for (Reply page : List.of(search(viewer, stored), viewer.get("search?" + beside.query()))) {
            assertThat(page.html().select("h1").text()).isEqualTo("Aggregate Store " + Tables.MARKUP);
            assertThat(page.html().select("[data-event]")).hasSize(3);
        }
        assertThat(search(viewer, "small/" + Tables.MARKUP).html().select("h1").text())
                .isEqualTo("Aggregate Store default");
        assertThat(search(viewer, "42").text()).contains("in the store default", "needs its tenant");
        assertThat(search(viewer, "nobody/42").status()).isEqualTo(200);
        Reply unknown = viewer.get("search?id=42&tenant=nobody");
        assertThat(unknown.status()).isEqualTo(200);
        assertThat(unknown.text()).contains("Unknown store 'nobody'");
    }

    @Test
    void aDiscardedCopyIsNamedWithItsOperatorAndReason() {
        parkOrder42();
        Reply form = OPERATOR.get(
                search(OPERATOR, "42").html().expectFirst("a:contains(Discard)").attr("href"));
        OPERATOR.submit(form, REASON);

        for (Reply page : List.of(search(VIEWER, "42"), search(VIEWER, Tables.PUBLISHED.toString()))) {
            assertThat(states(page)).containsExactly("billing discarded", "shipping processed");
            assertThat(page.html().select(".log").text())
                    .contains("discard operator on orders for billing", Tables.MARKUP);
            assertThat(page.html().select("x-text")).isEmpty();
        }
        assertThat(VIEWER.get("audit?id=" + Tables.PUBLISHED).text()).contains("operator discard");
    }

    @Test
    void aDiscardedEventIsFoundAlthoughItHasNoRow() {
        OPERATOR.api("discard", Map.of("id", Tables.POISON.toString(), "reason", "OPS-18"));

        for (String path : List.of("search", "event")) {
            Reply page = VIEWER.get(path + "?id=" + Tables.POISON);
            assertThat(page.html().select("[data-event] h2 .badge").text()).isEqualTo("discarded");
            assertThat(page.text()).contains("OPS-18");
        }
    }

    @Test
    void anEventWithoutKnownConsumersIsCountedAndSaysUnknown() {
        TABLES.sql("DELETE FROM outbox_inbox");
        TABLES.sql("DELETE FROM outbox_consumer");

        Reply page = VIEWER.get(url(Query.AGGREGATE));

        assertThat(page.html().select(".summary").text())
                .isEqualTo("No known consumer 1 published 1 quarantined 1 waiting");
        assertThat(page.html().select(".fates .badge").eachText()).containsExactly("unknown", "unknown", "unknown");
    }

    @Test
    void anErrorWithoutAParkedCopyIsShownOnce() {
        TABLES.sql("UPDATE outbox_quarantine SET error = 'shop.Ledger.book: no', stack_trace = 'at the ledger'");

        Reply page = VIEWER.get(url(Query.AGGREGATE));

        assertThat(states(page)).contains("shop.Ledger.book quarantined");
        assertThat(page.html().select("pre").eachText()).containsExactly("shop.Ledger.book: no", "at the ledger");
    }

    @Test
    void aCutListLeadsToItsOtherEvents() {
        Reply page = VIEWER.get(url(Query.AGGREGATE) + "&limit=1");
        assertThat(page.html().select("[data-event]")).hasSizeLessThan(3);

        Set<String> seen = new HashSet<>(page.html().select("[data-event]").eachAttr("data-event"));
        while (page.html().selectFirst("[rel=next]") != null) {
            page = VIEWER.get(page.html().expectFirst("[rel=next]").attr("href"));
            seen.addAll(page.html().select("[data-event]").eachAttr("data-event"));
        }
        assertThat(seen).hasSize(3);
    }

    @Test
    void reprocessingShowsADryRunAndAWarningFirst() {
        parkOrder42();
        Reply form = OPERATOR.get(search(OPERATOR, "42")
                .html()
                .expectFirst("a:contains(Reprocess)")
                .attr("href"));

        Reply preview = OPERATOR.submit(form, REASON);
        assertThat(List.of(form.text(), preview.text()))
                .allSatisfy(text -> assertThat(text).contains("Consumer shipping", "effect will happen again"));
        assertThat(TABLES.sql("SELECT channel FROM outbox_waiting")).isEmpty();

        OPERATOR.submit(preview, Map.of());
        assertThat(TABLES.sql("SELECT channel FROM outbox_waiting")).containsExactly("orders@shipping");
        assertThat(search(VIEWER, "42").html().select(".again .badge").text()).isIn("parked", "waiting");
    }

    @Test
    void aMessageDrivenBeanIsNotOfferedReprocessing() {
        parkOrder42();
        TABLES.sql("DELETE FROM outbox_consumer WHERE consumer = 'shipping'");

        Reply page = search(OPERATOR, "42");
        Reply refusal = OPERATOR.submit(
                OPERATOR.get("reprocess?id=" + Tables.PUBLISHED), Map.of("consumer", "shipping", "reason", "r"));

        assertThat(states(page)).contains("shipping processed");
        assertThat(page.html().select("a:contains(Reprocess)")).isEmpty();
        assertThat(refusal.text()).contains("dead-letter queue", "outboxctl replay");
    }

    @Test
    void aRefusedReprocessingOffersNoConfirmation() {
        parkOrder42();

        Reply preview = OPERATOR.submit(
                OPERATOR.get("reprocess?id=" + Tables.PUBLISHED), Map.of("consumer", "nobody", "reason", "r"));

        assertThat(preview.text()).contains("nobody");
        assertThat(preview.html().select("main button")).isEmpty();
        assertThat(OPERATOR.get("reprocess?id=" + UUID.randomUUID()).status()).isEqualTo(404);
    }
}
