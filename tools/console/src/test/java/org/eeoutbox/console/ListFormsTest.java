package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eeoutbox.console.Client.Reply;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lists' suggestions, and their selection of rows. */
@Tag("smoke")
class ListFormsTest extends EmbeddedConsole {

    private static List<String> suggested(Document page, String filter) {
        String list = page.expectFirst("input[name=" + filter + "]").attr("list");
        return page.select("datalist#" + list + " option").eachAttr("value");
    }

    /** Sends what a browser would after the operator has checked the first rows and pressed a button. */
    private static Reply select(Client client, int rows, String button) {
        Document list = client.get("events?limit=100").html();
        Element form = list.expectFirst("#selection");
        String action = form.expectFirst("button:contains(" + button + ")").attr("formaction");
        String fields = form.select("[type=hidden]").stream()
                        .map(field -> field.attr("name") + "=" + field.val() + "&")
                        .collect(Collectors.joining())
                + list.select("[form=selection]").stream()
                        .limit(rows)
                        .map(box -> box.attr("name") + "=" + box.val() + "&")
                        .collect(Collectors.joining());
        return client.send(client.form(action.isEmpty() ? form.attr("action") : action, Map.of())
                .POST(BodyPublishers.ofString(fields + "reason=OPS-1")));
    }

    private static List<String> quarantined() {
        return TABLES.sql("SELECT id FROM outbox_quarantine");
    }

    @Test
    void filtersSuggestTheirValuesEvenIfNothingMatches() {
        AggregatePagesTest.parkOrder42();
        TABLES.sql("UPDATE outbox_quarantine SET error_kind = 'TimeoutException'");

        Document page = VIEWER.get("events?type=typo").html();

        assertThat(suggested(page, "channel")).containsExactly("orders");
        assertThat(suggested(page, "aggregateType")).containsExactly("order");
        assertThat(suggested(page, "type")).containsExactly(Tables.MARKUP);
        assertThat(suggested(page, "errorKind")).containsExactly("TimeoutException");
        assertThat(suggested(VIEWER.get("scheduled?channel=typo").html(), "channel"))
                .containsExactly("orders");
    }

    @ParameterizedTest
    @CsvSource({"/shop/ops/, Discard, discard", "/filtered/ops/, Retry, republish"})
    void anActionChangesOnlyTheSelectedRowsAfterAPreview(String base, String button, String audited) {
        Client client = new Client(BASE.resolve(base), "operator");
        TABLES.quarantineUnordered(51);
        List<String> listed =
                client.get("events?limit=100").html().select("[name=ids]").eachAttr("value");

        Reply preview = select(client, 50, button);
        assertThat(preview.text()).contains("would affect 50 of 50");
        assertThat(preview.html().select("dd a")).hasSize(50);
        assertThat(quarantined()).hasSize(52);

        assertThat(client.submit(preview, Map.of()).text()).contains("Finished: 50 of 50");
        assertThat(quarantined()).containsExactlyInAnyOrderElementsOf(listed.subList(50, 52));
        assertThat(TABLES.audited()).hasSize(50).containsOnly(audited);
    }

    @Test
    void aReloadSparesASelectedEventThatHasFailedAgain() {
        Reply preview = select(OPERATOR, 1, "Retry");
        OPERATOR.submit(preview, Map.of());
        TABLES.reset();

        assertThat(OPERATOR.submit(preview, Map.of()).text())
                .contains("Nothing done: 0 of 1", "changed since the preview");
        assertThat(quarantined()).hasSize(1);
    }

    @Test
    void thePreviewSaysWhetherAllConsumersLoseAnEvent() {
        TABLES.sql("UPDATE outbox_quarantine SET failed_consumer = 'crm'");
        assertThat(select(OPERATOR, 1, "Discard").text()).contains("for all consumers, after failing in crm");

        TABLES.park("orders@crm", UUID.randomUUID().toString());
        assertThat(select(OPERATOR, 1, "Discard").text()).contains("for crm").doesNotContain("after failing in");
    }

    @Test
    void aSelectionIsNeverWidened() {
        assertThat(select(OPERATOR, 0, "Discard").text()).contains("Select from 1 to 1000 events.");
        for (List<String> ids : List.of(List.<String>of(), List.of(Tables.POISON.toString(), "42"))) {
            assertThat(OPERATOR.api("discard-selected", Map.of("ids", ids, "reason", "r"))
                            .status())
                    .isEqualTo(400);
        }
        Reply waiting = OPERATOR.api("discard-selected", Map.of("ids", List.of(Tables.SUCCESSOR), "reason", "r"));

        assertThat(waiting.json().getInt("done")).isZero();
        assertThat(TABLES.audited()).isEmpty();
        assertThat(VIEWER.get("events").html().select("[name=ids], #selection")).isEmpty();
    }
}
