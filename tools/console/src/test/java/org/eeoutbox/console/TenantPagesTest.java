package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.console.Tables.MARKUP;
import static org.eeoutbox.console.TenantStores.LISTED;
import static org.eeoutbox.console.TenantStores.SHARED;

import java.util.Map;
import org.eeoutbox.console.Client.Reply;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("smoke")
class TenantPagesTest extends EmbeddedConsole {

    private static final Client CLIENT = new Client(BASE.resolve(TenantStores.PATH), "operator");
    private static final String IN_STORE = new Parameters(Map.of("store", MARKUP)).query();
    private static final String OF_TENANT = new Parameters(Map.of("tenant", MARKUP)).query();

    @BeforeEach
    void resetStores() {
        TenantStores.reset();
    }

    private static Parameters inStore(ConsoleRoute route) {
        Parameters in = valid(route).with("store", MARKUP);
        return route.parameters().contains("tenant") ? in.with("tenant", MARKUP) : in;
    }

    private static void assertKeepsTheStore(Reply reply) {
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        Document page = reply.html();
        assertThat(page.select("x-text, [a]")).isEmpty();
        assertThat(page.select("header option[selected]").val()).isEqualTo(MARKUP);
        page.select("[aria-label=Stores], .skip, [href$=openapi.json], form:has(select[name=store])")
                .remove();
        assertThat(page.select("a").eachAttr("href"))
                .isNotEmpty()
                .allMatch(link -> link.contains(PageAddress.format("", IN_STORE)));
        assertThat(page.select("form[method=post]").eachAttr("action"))
                .allMatch(url -> url.contains(PageAddress.format("", IN_STORE)));
        assertThat(page.select("form:not([method=post])"))
                .allMatch(form -> form.select("[name=store]").val().equals(MARKUP));
    }

    @ParameterizedTest
    @EnumSource
    void everyPageKeepsItsStore(Query query) {
        LISTED.schedule("2999-01-01T00:00:00Z");
        LISTED.assign(MARKUP);
        Parameters in = query.parameters().contains("limit") ? inStore(query).with("limit", "1") : inStore(query);
        assertKeepsTheStore(CLIENT.get(query.path() + "?" + in.query()));
    }

    @ParameterizedTest
    @EnumSource
    void everyActionStaysInItsStore(OperatorAction action) {
        Reply page = CLIENT.get(action.path() + "?" + inStore(action).query());
        assertKeepsTheStore(page);
        Map<String, String> fields =
                action == OperatorAction.ERASE ? Map.of("reason", "r", "includeUnpublished", "true") : REASON;
        for (int step = 0; step < 3 && page.html().selectFirst("form[method=post]") != null; step++) {
            page = CLIENT.submit(page, fields);
            assertKeepsTheStore(page);
        }
        OperatorAction audited = action == OperatorAction.RETRY_FAILED ? OperatorAction.REPUBLISH : action;
        assertThat(LISTED.audited()).anyMatch(name -> audited.path().startsWith(name));

        TenantStores.reset();
        assertThat(CLIENT.api(action.path(), inStore(action).values()).status()).isIn(200, 409);
        assertThat(LISTED.audited()).isNotEmpty();
        assertThat(SHARED.audited()).isEmpty();
    }

    @Test
    void theTenantFilterLeadsToItsStore() {
        Reply page = CLIENT.get("events?" + OF_TENANT);

        assertKeepsTheStore(page);
        assertThat(page.html().select("tbody [title=Tenant]").text()).isEqualTo(MARKUP);
        assertThat(page.html().select("input[name=tenant]").val()).isEqualTo(MARKUP);
        assertThat(CLIENT.get("api/events?" + OF_TENANT).json().getValue("/items/0/tenant"))
                .extracting(ConsoleJson::unquoted)
                .isEqualTo(MARKUP);
        assertThat(CLIENT.get("events?store=default&" + OF_TENANT).text()).contains("No quarantined events match");
    }

    @Test
    void aBulkActionKeepsTheTenantFilter() {
        SHARED.quarantineUnordered(1);
        Reply form = CLIENT.get(
                CLIENT.get("events?tenant=small").html().expectFirst("a.danger").absUrl("href"));

        CLIENT.submit(CLIENT.submit(form, REASON), Map.of());

        assertThat(SHARED.sql("SELECT aggregateid FROM outbox_quarantine")).containsExactly(MARKUP);
    }

    @Test
    void rowsWithoutATenantCanBeErasedAlone() {
        SHARED.quarantineUnordered(1);
        Reply preview = CLIENT.submit(
                CLIENT.get(url(OperatorAction.ERASE)), Map.of("reason", "r", "includeUnpublished", "true"));
        assertThat(preview.html().select("form[method=post] button").text()).isEqualTo("Erase only these rows");

        assertThat(CLIENT.submit(preview, Map.of()).text()).contains("which is kept: 'small'");

        assertThat(SHARED.sql("SELECT aggregateid FROM outbox_quarantine")).containsExactly("small/" + MARKUP);
    }

    @Test
    void theOverviewLinksToTheStoresThatNeedAttention() {
        Document page = CLIENT.get("").html();

        assertThat(page.select("[aria-label=Stores] a").eachText()).containsExactly("stopped", MARKUP);
        assertThat(page.select("[aria-label=Stores]").text())
                .contains("stopped is unavailable. Connection refused.", "has 1 quarantined", "Listed stores: 3.");
        assertKeepsTheStore(
                CLIENT.get(page.select("[aria-label=Stores] a").get(1).absUrl("href")));
    }

    @Test
    void anUnavailableStoreIsNamedAndLeadsToTheOthers() {
        Reply page = CLIENT.get("?store=stopped");

        assertThat(page.status()).isEqualTo(503);
        assertThat(page.text()).contains("This concerns the store stopped");
        assertThat(page.html().select("header option").eachAttr("value")).containsExactly("default", MARKUP, "stopped");
        assertThat(CLIENT.get("api/events?store=stopped").status()).isEqualTo(503);
        assertThat(CLIENT.get("?" + IN_STORE).status()).isEqualTo(200);
    }

    @Test
    void aMistakenStoreOrTenantNeverMeansTheDefaultOne() {
        for (String store : new String[] {"other", ""}) {
            assertThat(CLIENT.api(
                                    "pause",
                                    valid(OperatorAction.PAUSE)
                                            .with("store", store)
                                            .values())
                            .status())
                    .isEqualTo(400);
            assertThat(CLIENT.api(
                                    "erase",
                                    valid(OperatorAction.ERASE)
                                            .with("tenant", store)
                                            .values())
                            .status())
                    .isEqualTo(400);
        }
        assertThat(CLIENT.get("audit?store=other").text()).contains("Unknown store 'other'");
        assertThat(OPERATOR.get("audit?store=other").status()).isEqualTo(400);
        assertThat(SHARED.audited()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void withoutTheBeanNoPageMentionsTenantsOrStores(Query query) {
        assertThat(OPERATOR.get(url(query)).body())
                .doesNotContainIgnoringCase("tenant")
                .doesNotContain("store=", "Store", "\"store");
    }
}
