package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.Supplier;
import org.eeoutbox.console.Client.Reply;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An action does what its form, its preview and its result say. */
@NullMarked
@Tag("smoke")
class ActionPreviewsTest extends EmbeddedConsole {
    private static final Map<String, String> AS_IT_IS = Map.of();
    private static final String CHANGED = "content has changed";

    private static Reply editor(String reason) {
        return OPERATOR.submit(OPERATOR.get("repair?id=" + Tables.POISON), Map.of("reason", reason));
    }

    private static Reply diff(Reply editor, String payload) {
        return OPERATOR.submit(editor, Map.of("payload", payload));
    }

    private static String payload() {
        return new String(TABLES.poison().payload().orElseThrow(), UTF_8);
    }

    @Test
    void aSecondOperatorsRepairDoesNotUndoTheFirst() {
        Reply first = diff(editor("first"), "[1]");
        Reply second = diff(editor("second"), "[2]");
        Reply withTheSameReason = diff(editor("first"), "[3]");
        Reply stillEditing = editor("third");

        OPERATOR.submit(first, AS_IT_IS);
        Reply refused = OPERATOR.submit(second, AS_IT_IS);

        assertThat(payload()).isEqualTo("[1]");
        assertThat(refused.text()).contains(CHANGED, "by operator at").doesNotContain("Retry now");
        assertThat(OPERATOR.submit(withTheSameReason, AS_IT_IS).text()).contains(CHANGED);
        Reply preview = diff(stillEditing, "[4]");
        assertThat(preview.text()).contains(CHANGED).doesNotContain("Save repair");
        assertThat(preview.html().select("textarea[name=payload]").val()).isEqualTo("[4]");

        String again = refused.html().expectFirst("a:contains(Start again)").attr("href");
        Reply reopened = OPERATOR.submit(OPERATOR.get(again), Map.of("reason", "second"));
        OPERATOR.submit(diff(reopened, "[1,2]"), AS_IT_IS);
        assertThat(payload()).isEqualTo("[1,2]");
    }

    @Test
    void aFailureWhileTheEditorIsOpenIsNoChange() {
        Reply diff = diff(editor("r"), "[1]");
        TABLES.postpone("retry", "ConnectException");

        OPERATOR.submit(diff, AS_IT_IS);

        assertThat(payload()).isEqualTo("[1]");
    }

    @Test
    void aScriptCanMakeItsRepairConditional() {
        Parameters event = valid(OperatorAction.REVEAL);
        String fingerprint = OPERATOR.api("reveal", event.values()).json().getString("fingerprint");
        Parameters conditional = event.with("fingerprint", fingerprint);

        assertThat(repair(conditional, "[1]")).isEqualTo(200);
        assertThat(repair(conditional, "[1]")).as("repeated").isEqualTo(200);
        assertThat(repair(conditional, "[2]")).isEqualTo(409);
        assertThat(repair(event.with("fingerprint", ""), "[2]")).isEqualTo(400);
        assertThat(payload()).isEqualTo("[1]");
        assertThat(repair(event, "[2]")).isEqualTo(200);
    }

    private static int repair(Parameters in, String payload) {
        return OPERATOR.api("repair", in.with("payload", payload).values()).status();
    }

    @Test
    void aReplayCountsAnEventOnceAndNamesTheConsumersWhoseEffectsRepeat() {
        TABLES.processed(Tables.MARKUP, "billing", Tables.PUBLISHED);
        TABLES.sql(
                "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES (?, 'Mailer', FALSE, NOW())",
                Tables.MARKUP);
        TABLES.publishAgain();

        Reply preview = OPERATOR.submit(OPERATOR.get(url(OperatorAction.REPLAY)), REASON);

        assertThat(preview.text())
                .contains("would affect 1 of 1", "'billing' ignores 1 of the 1 events")
                .contains("'Mailer' of the channel '" + Tables.MARKUP + "' is not @Idempotent")
                .doesNotContain("'billing' of the channel");
    }

    @Test
    void aReplayThroughABrokerNamesTheApplicationsOwnConsumersOfIt() {
        TABLES.subscribe("incoming", "Mailer", true);
        TABLES.sql("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('incoming', 'Mailer', FALSE, NOW())");
        Supplier<String> preview = () -> OPERATOR.submit(OPERATOR.get(url(OperatorAction.REPLAY)), REASON)
                .text();
        assertThat(preview.get()).as("on another local channel").doesNotContain("Mailer");

        TABLES.sql("UPDATE outbox_subscription SET is_local = FALSE");
        assertThat(preview.get())
                .contains("'Mailer' of the channel 'incoming' is not @Idempotent", "if the broker passes");

        TABLES.subscribe(Tables.MARKUP, "billing", true);
        assertThat(preview.get()).as("if the replayed channel is local").doesNotContain("Mailer");
    }

    @Test
    void aTimelineMarksAReplayAlsoAtTheEndOfAPage() {
        String marked = ".timeline li.published:contains(replay)";
        assertThat(VIEWER.get(url(Query.TIMELINE)).html().select(marked)).isEmpty();
        TABLES.publishAgain();

        for (String limit : new String[] {"&limit=3", "&limit=4"}) {
            assertThat(VIEWER.get(url(Query.TIMELINE) + limit).html().select(marked))
                    .singleElement()
                    .matches(item -> item.elementSiblingIndex() == 2, "is the later publication");
        }
    }

    @Test
    void anErasureNamesTheChannelsThatItLeaves() {
        TABLES.sql("UPDATE outbox_published SET channel = 'mails'");

        Reply preview = OPERATOR.submit(
                OPERATOR.get(url(OperatorAction.ERASE)), Map.of("reason", "r", "includeUnpublished", "true"));

        for (Reply page : new Reply[] {preview, OPERATOR.submit(preview, AS_IT_IS)}) {
            assertThat(page.text()).contains("is erased only on the channel", "this type and ID: mails.");
        }
    }

    @Test
    void onlyTheRetryOfABlockingEventPromisesOrder() {
        String form = "republish?id=" + Tables.POISON;
        assertThat(OPERATOR.get(form).text()).contains("follow in order");

        OPERATOR.submit(OPERATOR.get(url(OperatorAction.SKIP)), REASON);
        assertThat(OPERATOR.get(form).text()).contains("out of order").doesNotContain("follow in order");

        TABLES.sql("UPDATE outbox_quarantine SET sequence = NULL");
        assertThat(OPERATOR.get(form).text()).doesNotContain("follow in order", "out of order");
    }

    @Test
    void aSyntaxErrorIsPlacedWithinThePayload() {
        Reply editor = editor("r");
        String unclosed = "{\"note\":\"" + "x".repeat(54) + "\",\"cents\":5";

        assertThat(unclosed).hasSize(74);
        assertThat(diff(editor, unclosed).text()).contains("ends too early, after line 1, column 74");
        assertThat(diff(editor, "{\n \"a\": b}").text()).contains("line no=2, column no=7");
        assertThat(diff(editor, "{\n \"a\": 1\n").text()).contains("after line 2, column 7");
        assertThat(diff(editor, "{} 5").text()).contains("more text follows");
    }
}
