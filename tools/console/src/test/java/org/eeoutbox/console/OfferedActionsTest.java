package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.eeoutbox.console.Client.Reply;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A page offers no link and no action that must fail. */
@Tag("smoke")
class OfferedActionsTest extends EmbeddedConsole {

    private static final String AGGREGATE =
            new Parameters(Map.of("aggregateType", Tables.MARKUP, "aggregateId", Tables.MARKUP)).query();
    private static final String CHANNEL = new Parameters(Map.of("channel", Tables.MARKUP)).query();

    @Test
    void unpublishedEventsAreDiscardedOnlyByAFilter() {
        assertThat(OPERATOR.get("events?state=waiting").text()).doesNotContain("Discard unpublished");
        assertThat(OPERATOR.get("events?state=waiting&until=2999-01-01").text()).doesNotContain("Discard unpublished");
        assertThat(OPERATOR.get("events?state=waiting&" + CHANNEL).text()).contains("Discard unpublished");
    }

    @Test
    void unpublishedEventsAreNotDiscardedByTheirErrorKind() {
        TABLES.sql("UPDATE outbox_waiting SET error_kind = 'IOException'");

        Reply list = OPERATOR.get("events?state=waiting&errorKind=IOException&" + CHANNEL);

        assertThat(list.text()).contains("Retry all matches now").doesNotContain("Discard unpublished");
    }

    @Test
    void anEmptyListHasNoActions() {
        for (String state : new String[] {"quarantined", "waiting", "pending", "published"}) {
            assertThat(OPERATOR.get("events?type=absent&state=" + state).html().select("main .actions a"))
                    .as(state)
                    .isEmpty();
        }
    }

    @Test
    void aDiscardThatWouldBeRefusedSaysSoBeforeTheReason() {
        TABLES.addPendingSuccessors(2);
        String last =
                TABLES.sql("SELECT id FROM outbox_event ORDER BY sequence").getLast();

        Document refusal = OPERATOR.get("discard?id=" + last).html();

        assertThat(refusal.select("main .notice.warn")).hasSize(1);
        assertThat(refusal.select("[name=reason], a:contains(Pause the channel)"))
                .isEmpty();
        assertThat(TABLES.audited()).isEmpty();
        assertThat(TABLES.sql("SELECT id FROM outbox_event")).hasSize(2);
    }

    @Test
    void anErasedEventCannotBeErasedAgain() {
        Reply preview = OPERATOR.submit(OPERATOR.get("erase-event?id=" + Tables.PUBLISHED), REASON);
        OPERATOR.submit(preview, REASON);

        assertThat(OPERATOR.submit(preview, REASON).text())
                .contains("has already run")
                .doesNotContain("Start again");
    }

    @Test
    void aTimelineNeedsAChannel() {
        assertThat(VIEWER.get("events?" + AGGREGATE).text()).doesNotContain("timeline");
        assertThat(VIEWER.get("events?" + AGGREGATE + "&" + CHANNEL).text()).contains("Aggregate's timeline");
    }

    @Test
    void aRepairThatNeedsAPauseSaysSoBeforeTheEditing() {
        TABLES.addPendingSuccessors(1);
        String repair = "repair?id=" + TABLES.sql("SELECT id FROM outbox_event").getFirst();

        Reply refusal = OPERATOR.get(repair);
        assertThat(refusal.text()).contains("pause its channel first").doesNotContain("Open editor");

        String pause =
                refusal.html().expectFirst("a:contains(Pause the channel)").attr("href");
        OPERATOR.submit(OPERATOR.get(pause), REASON);
        assertThat(OPERATOR.get(repair).text()).contains("Open editor");
        assertThat(TABLES.audited()).containsExactly("pause");
        assertThat(TABLES.sql("SELECT id FROM outbox_event WHERE payload IS NOT NULL"))
                .hasSize(1);
    }

    @Test
    void anErasedAggregateHasNoLink() {
        assertThat(VIEWER.get("audit").html().select("tbody a[href*=aggregate]"))
                .hasSize(1);
        TABLES.sql("UPDATE outbox_audit SET aggregateid = '[erased]'");

        Document audit = VIEWER.get("audit").html();

        assertThat(audit.select("tbody").text()).contains("[erased]");
        assertThat(audit.select("tbody a[href*=aggregate]")).isEmpty();
    }

    @Test
    void aScheduledEventShowsItsDueTimeWhereverItIsListed() {
        TABLES.schedule("2999-01-02 03:04:05Z");

        for (String page :
                List.of("events?state=waiting", "aggregate?" + AGGREGATE, "timeline?" + AGGREGATE + "&" + CHANNEL)) {
            assertThat(VIEWER.get(page).html().select(".due").eachText())
                    .as(page)
                    .containsExactly("due 2999-01-02 03:04:05");
        }
    }

    @Test
    void theBrowserMayStoreAResultButNoPayload() {
        Reply content = OPERATOR.submit(OPERATOR.get("reveal?id=" + Tables.POISON), REASON);
        Reply result = OPERATOR.submit(OPERATOR.get("republish?id=" + Tables.POISON), REASON);

        assertThat(content.header("Cache-Control")).isEqualTo("no-store");
        assertThat(result.header("Cache-Control")).isEqualTo("private, no-cache");
    }
}
