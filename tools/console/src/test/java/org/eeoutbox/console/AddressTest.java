package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.eeoutbox.console.Client.Reply;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages' addresses need no query, and one without a filter selects nothing. */
@NullMarked
@Tag("smoke")
class AddressTest extends EmbeddedConsole {

    @ParameterizedTest
    @EnumSource
    void noLinkOrFormNeedsAQueryThatALoginCouldLoseOrMistake(Query query) {
        Reply page = OPERATOR.get(url(query));

        assertThat(page.html().select("[href], [action], [formaction]"))
                .map(link -> link.attr("href") + link.attr("action") + link.attr("formaction"))
                .isNotEmpty()
                .noneMatch(address -> address.contains("?"));
        assertThat(page.html().select("[name=state]")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "events?state=waiting&channel=&type=a%2Fb+c~, events/state=waiting/type=a~2Fb~20c~7E",
        "?code=1&state=2&session_state=3&iss=4, ''",
        "events/state=waiting?code=1&state=2&scope=openid, events/state=waiting",
        "audit?..&limit=1&x=../.., audit/~2E~2E=/limit=1/x=~2E~2E~2F~2E~2E",
        "events?aggregateId=ann@example.com, events/aggregateId=ann~40example~2Ecom"
    })
    void aQueryMovesIntoThePathWithoutTheLoginsResponse(String requested, String shown) {
        Reply page = OPERATOR.get(BASE + requested);

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.response().uri()).hasToString(BASE + shown);
    }

    @Test
    void theFilterFormChoosesTheState() {
        String field = VIEWER.get("events").html().expectFirst("main select").attr("name");

        assertThat(VIEWER.get("events?" + field + "=pending").text()).contains("No pending events match");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"discard-all", "republish-all", "replay", "retry-all", "retry-failed", "discard-unpublished"})
    void aLostFilterSelectsNothing(String action) {
        Reply form = OPERATOR.get(action);
        Reply preview = OPERATOR.send(OPERATOR.form(action, Map.of("csrf", token(), "reason", "r", "dryRun", "true")));

        for (Reply reply : List.of(form, preview)) {
            assertThat(reply.status()).isEqualTo(400);
            assertThat(reply.text()).contains("has no filter");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "quarantined, Discard all, discard",
        "quarantined, Retry all, republish",
        "published, Replay all, replay"
    })
    void aListWithoutAFilterStillActsOnAllItsEvents(String state, String button, String audited) {
        Reply form = follow("events?state=" + state, button);

        OPERATOR.submit(OPERATOR.submit(form, REASON), Map.of());

        assertThat(TABLES.audited()).containsExactly(audited);
    }

    @Test
    void theQuarantineActsOnOneCause() {
        TABLES.quarantineUnordered(2);
        TABLES.sql("UPDATE outbox_quarantine SET error_kind = 'Other' WHERE sequence IS NULL");
        Reply page = OPERATOR.get("quarantine");
        Reply form = OPERATOR.get(page.html()
                .expectFirst("section:contains(Other) a:contains(Discard all)")
                .attr("href"));

        OPERATOR.submit(OPERATOR.submit(form, REASON), Map.of());

        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).containsExactly(Tables.POISON.toString());
    }

    private static Reply follow(String page, String text) {
        return OPERATOR.get(OPERATOR.get(page)
                .html()
                .expectFirst("main a:contains(" + text + ")")
                .attr("href"));
    }
}
