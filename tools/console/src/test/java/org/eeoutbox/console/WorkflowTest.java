package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.eeoutbox.console.Client.Reply;
import org.eeoutbox.spi.AesGcmProtector;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("smoke")
class WorkflowTest extends EmbeddedConsole {

    private static Reply editor() {
        return OPERATOR.submit(OPERATOR.get("repair?id=" + Tables.POISON), REASON);
    }

    private static Reply confirm(Reply page) {
        return OPERATOR.submit(page, Map.of());
    }

    @Test
    void aRepairShowsItsDiffFirstAndThenOffersToRepublish() {
        String fixed = Tables.PAYLOAD.replace("-5", "500");
        Reply diff = OPERATOR.submit(editor(), Map.of("payload", fixed));
        assertThat(diff.html().select("del, ins").eachText()).containsExactly("-5", "500");
        assertThat(TABLES.poison().payload()).contains(Tables.PAYLOAD.getBytes(UTF_8));

        confirm(confirm(diff));
        assertThat(TABLES.poison().payload()).contains(fixed.getBytes(UTF_8));
        assertThat(TABLES.audited()).containsExactly("reveal", "reveal", "repair", "republish");
    }

    @Test
    void aRepairOfAnEventThatIsStillRetriedOffersToEndItsDelay() {
        TABLES.postpone("retry", "IllegalArgumentException");
        TABLES.sql("UPDATE outbox_waiting SET attempts = 7 WHERE id = ?", Tables.POISON);
        assertThat(OPERATOR.get("event?id=" + Tables.POISON)
                        .html()
                        .select("a.button, #more a")
                        .eachText())
                .contains("Retry", "Repair", "Skip", "Discard");

        confirm(confirm(OPERATOR.submit(editor(), Map.of("payload", "{}"))));

        assertThat(TABLES.sql("SELECT id FROM outbox_waiting WHERE available_at <= NOW()"))
                .containsExactly(Tables.POISON.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"cents\":", "{\"cents\":5", "[", "{} {}", ""})
    void invalidJsonReturnsToTheEditorWithTheInput(String payload) {
        Reply refused = OPERATOR.submit(editor(), Map.of("payload", payload));
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.html().select("[role=alert]").text()).contains("JSON");
        assertThat(refused.html().select("[name=payload]").val()).isEqualTo(payload);
    }

    @ParameterizedTest
    @ValueSource(strings = {"X'ff00'", "X'7b0d0a7d'", "NULL"})
    void repairingHeadersKeepsThePayloadsBytes(String payload) {
        TABLES.sql("UPDATE outbox_quarantine SET headers = 'damaged', payload = " + payload);
        byte[] before = TABLES.poison().payload().orElse(null);
        confirm(OPERATOR.submit(editor(), Map.of("headers", "{\"tenant\":\"a\"}")));
        assertThat(TABLES.poison().headers()).contains("{\"tenant\":\"a\"}");
        assertThat(TABLES.poison().payload().orElse(null)).isEqualTo(before);
    }

    @Test
    void aTombstoneMustComeWithoutAPayload() {
        Parameters tombstone = valid(OperatorAction.REPAIR).with("encoding", "none");
        assertThat(OPERATOR.api("repair", tombstone.values()).status()).isEqualTo(400);
        assertThat(OPERATOR.submit(editor(), Map.of("encoding", "none")).text()).contains("Clear the payload");
        assertThat(TABLES.poison().payload()).isPresent();

        assertThat(OPERATOR.api("repair", tombstone.with("payload", "").values())
                        .json())
                .containsOnlyKeys("done", "explanation", "dryRun");
        assertThat(TABLES.poison().payload()).isEmpty();
    }

    @Test
    void refusalsAndMistypedChannelsAreErrors() {
        assertThat(OPERATOR.api("resume", valid(OperatorAction.RESUME).values()).status())
                .isEqualTo(409);
        assertThat(OPERATOR.api("discard-all", Map.of("channel", "typo", "reason", "r"))
                        .json()
                        .getString("detail"))
                .contains("Known channels", Tables.MARKUP);
        assertThat(VIEWER.get("events?channel=typo").text()).contains("Known channels", Tables.MARKUP);
    }

    @Test
    void clearTextCannotReplaceAnEncryptedPayload() {
        TABLES.sql("UPDATE outbox_quarantine SET content_type = ?", AesGcmProtector.CONTENT_TYPE);
        Reply refused = OPERATOR.api(
                "repair",
                valid(OperatorAction.REPAIR)
                        .with("contentType", "application/json")
                        .values());
        assertThat(refused.json().getString("detail")).contains("encrypted", "outboxctl");

        TABLES.sql("UPDATE outbox_quarantine SET content_type = 'application/octet-stream'");
        assertThat(OPERATOR.api("repair", valid(OperatorAction.REPAIR).values()).status())
                .isEqualTo(400);
        assertThat(TABLES.audited()).isEmpty();
    }

    @Test
    void largePayloadsHaveAShortOrCoarseDiff() {
        String padding = "a ".repeat(500_000);
        assertThat(Diff.of("payload", padding + "1 " + padding, padding + "2 " + padding)
                        .orElseThrow()
                        .parts())
                .contains(new Diff.Part("", "1", "2"))
                .allMatch(part -> part.kept().length() < 400);
        assertThat(Diff.of("payload", padding, "b,".repeat(500_000))
                        .orElseThrow()
                        .parts())
                .hasSize(1);
    }

    @Test
    void aBulkActionCountsFirstReportsProgressAndSparesLaterEvents() {
        TABLES.quarantineUnordered(119);
        Reply preview = OPERATOR.submit(OPERATOR.get("discard-all?all=true"), REASON);
        assertThat(preview.text()).contains("would affect 120 of 120");
        assertThat(TABLES.audited()).isEmpty();

        TABLES.quarantineUnordered(1);
        assertThat(confirm(preview).text()).contains("100 of 120 done", "Finished: 120 of 120");
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).hasSize(1);
    }

    @Test
    void erasingUnpublishedEventsNeedsTheCheckbox() {
        Reply form = OPERATOR.get(url(OperatorAction.ERASE));
        Reply refused = confirm(form);
        assertThat(refused.text()).contains("Preview with unpublished events").doesNotContain("--include");
        assertThat(confirm(refused).text()).contains("If you confirm");
        Reply preview = OPERATOR.submit(form, Map.of("includeUnpublished", "true"));
        assertThat(preview.text()).contains("Rows in outbox_quarantine: 1");
        assertThat(VIEWER.get(url(Query.TIMELINE)).text()).contains("Event #2 has blocked", "blocked by #2");

        confirm(preview);
        assertThat(VIEWER.get(url(Query.TIMELINE)).text()).contains("has no events");
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENTS", "TIMELINE", "AUDIT"})
    void listsHavePages(Query query) {
        TABLES.quarantineUnordered(1);
        editor();
        Document first = VIEWER.get(url(query) + "&limit=1").html();
        Document second =
                VIEWER.get(first.expectFirst("[rel=next]").attr("href")).html();
        String rows = "tbody tr, .timeline li";
        assertThat(second.select(rows)).hasSize(1);
        assertThat(second.select(rows).html()).isNotEqualTo(first.select(rows).html());
    }

    @Test
    void aDatabaseFailureIsReportedAsUnavailable() {
        TABLES.sql("ALTER TABLE outbox_audit RENAME TO moved");
        try {
            Reply reply = editor();
            assertThat(reply.status()).isEqualTo(503);
            assertThat(reply.body()).doesNotContain("secret-4711");
        } finally {
            TABLES.sql("ALTER TABLE moved RENAME TO outbox_audit");
        }
    }
}
