package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The buttons that retry or discard events which are not quarantined. */
@Tag("smoke")
class IncidentActionsTest extends EmbeddedConsole {

    private static Reply press(String page, String button) {
        return OPERATOR.get(OPERATOR.get(page)
                .html()
                .expectFirst("a.button:contains(" + button + ")")
                .attr("href"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders@billing"})
    void theListRetriesEventsNowAndOnlyOnce(String storedOn) {
        TABLES.postpone("retry", "ConnectException");
        TABLES.park(storedOn, "1");
        assertThat(VIEWER.get("events?state=waiting").text()).doesNotContain("Retry all");
        Reply form = press("events?state=waiting&channel=orders", "Retry all matches now");

        assertThat(OPERATOR.submit(form, REASON).text()).contains("now: 1.");

        assertThat(TABLES.sql("SELECT id FROM outbox_waiting WHERE available_at <= NOW()"))
                .containsExactly(Tables.POISON.toString());
        assertThat(OPERATOR.submit(form, REASON).text()).contains("has already run");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders@billing"})
    void theOverviewRetriesAllThatFailedAfterAPreviewAndOnlyOnce(String storedOn) {
        TABLES.postpone("retry", "ConnectException");
        TABLES.quarantineUnordered(1);
        TABLES.park(storedOn, "1");
        String due = "SELECT id FROM outbox_waiting WHERE available_at <= NOW()";
        assertThat(VIEWER.get("").html().select("a[href*=retry-failed]")).isEmpty();

        Reply preview = OPERATOR.submit(press("", "Retry failed"), REASON);
        assertThat(preview.text()).contains("2 of 2", "1 retrying, 1 quarantined");
        assertThat(TABLES.sql(due)).isEmpty();

        assertThat(OPERATOR.submit(preview, REASON).text()).contains("Finished: 2 of 2");
        assertThat(TABLES.sql(due)).hasSize(2);
        assertThat(OPERATOR.submit(preview, REASON).text()).contains("has already run");
    }

    @Test
    void aConsumersButtonRetriesItsQuarantinedEvents() {
        TABLES.park("orders@billing", "1");
        TABLES.sql("DELETE FROM outbox_waiting");
        String link = OPERATOR.get("")
                .html()
                .expectFirst("tr.consumer a:contains(Retry failed)")
                .attr("href");

        Reply preview = OPERATOR.submit(OPERATOR.get(link), REASON);

        assertThat(link).contains("consumer=billing");
        assertThat(OPERATOR.submit(preview, REASON).text()).contains("Finished: 1 of 1");
    }

    @Test
    void aDiscardTakesOnlyWhatItsPreviewHasCounted() {
        TABLES.addPendingSuccessors(3);
        Reply preview = OPERATOR.submit(press("events?state=pending&from=2020-01-01", "Discard unpublished"), REASON);
        assertThat(preview.text()).contains("5 of 5", "3 pending, 1 quarantined, 1 waiting", "is not paused");
        assertThat(preview.html().select("x-text")).isEmpty();
        TABLES.addPending();

        assertThat(OPERATOR.submit(preview, REASON).text()).contains("Finished: 5 of 5");
        assertThat(TABLES.sql("SELECT sequence FROM outbox_event"))
                .singleElement()
                .isNull();
    }

    @Test
    void aDiscardNeedsAFilterAndAnEnd() {
        for (String only : List.of("from", "until")) {
            assertThat(OPERATOR.api("discard-unpublished", Map.of("reason", "r", only, "2999-01-01"))
                            .status())
                    .isEqualTo(400);
        }
        assertThat(TABLES.audited()).isEmpty();
    }
}
