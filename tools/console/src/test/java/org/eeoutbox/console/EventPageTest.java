package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An event's page has one name, one ID, and one error and set of actions for each failed consumer. */
@NullMarked
@Tag("smoke")
class EventPageTest extends EmbeddedConsole {

    private static final String SEQUENCE = "1000000003000001";
    private static final String PAGE = "event?id=" + Tables.PUBLISHED;

    /** Billing has quarantined the event of order 42, and shipping has processed it. */
    static void quarantineAnOrder() {
        AggregatePagesTest.parkOrder42();
        TABLES.sql("UPDATE outbox_published SET type = 'order.placed', sequence = " + SEQUENCE);
        TABLES.sql(
                "UPDATE outbox_quarantine SET type = 'order.placed', error_kind = 'IllegalStateException', error = ?, headers = ?",
                "shop.Billing.on: java.lang.IllegalStateException: The total is negative.",
                ConsoleJson.write(
                        Map.of("ce.id", Tables.PUBLISHED.toString(), "ce.sequence", SEQUENCE, "ce.subject", "42")));
    }

    @BeforeEach
    void quarantine() {
        quarantineAnOrder();
    }

    @Test
    void eitherIdShowsEachFailedConsumerOnce() {
        TABLES.quarantineUnordered(1);
        TABLES.sql(
                "UPDATE outbox_quarantine SET channel = 'orders@mailer', aggregatetype = 'order', aggregateid = '42',"
                        + " error = 'No address', headers = (SELECT headers FROM outbox_quarantine WHERE id = ?1) WHERE id <> ?1",
                Tables.POISON);

        for (UUID id : List.of(Tables.PUBLISHED, Tables.POISON)) {
            Element page = OPERATOR.get("event?id=" + id).html().expectFirst("main");

            assertThat(page.select("h1").text()).isEqualTo("order.placed of order 42");
            assertThat(page.select("#details").text())
                    .contains(Tables.POISON + " on orders@billing", SEQUENCE, "10^15");
            assertThat(page.select("#more a").eachText())
                    .contains("Skip for billing", "Show payload for mailer")
                    .hasSameSizeAs(page.select("#more dd").eachText());
            page.select("details").remove();
            assertThat(page.select("a").eachText())
                    .containsExactly("order 42", "Retry", "Repair", "Discard", "Retry", "Repair", "Discard");
            assertThat(page.text())
                    .containsOnlyOnce("The total is negative.")
                    .containsOnlyOnce("No address")
                    .containsOnlyOnce(Tables.PUBLISHED.toString())
                    .doesNotContain(Tables.POISON.toString(), "@", "copy", SEQUENCE, "10^15");
        }
    }

    @Test
    void retryWorksForAQuarantinedAndForARetryingEvent() {
        retry();
        TABLES.sql("UPDATE outbox_waiting SET attempts = 2, available_at = DATEADD(HOUR, 1, NOW())");
        assertThat(OPERATOR.get(PAGE).text()).contains("Next retry");
        retry();
    }

    private static void retry() {
        String form = OPERATOR.get(PAGE).html().expectFirst("a:contains(Retry)").attr("href");

        assertThat(OPERATOR.submit(OPERATOR.get(form), REASON).text()).contains("order.placed of order 42");
        assertThat(TABLES.sql("SELECT id FROM outbox_waiting WHERE available_at <= NOW()"))
                .containsExactly(Tables.POISON.toString());
    }

    @Test
    void aPreviewSaysWhyItWouldHaveNoEffect() {
        assertThat(OPERATOR.submit(OPERATOR.get("replay?channel=orders&from=2020-01-01"), REASON)
                        .text())
                .contains("'shipping' ignores 1", "inbox");
        assertThat(OPERATOR.submit(OPERATOR.get("discard-all?channel=orders@billing&type=other"), REASON)
                        .text())
                .contains("No quarantined event matches", "Consumer billing")
                .doesNotContain("@");
    }
}
