package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.console.Client.Reply;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parked events, slow calls, and events that wait without having failed. */
@Tag("smoke")
class ConsumerPagesTest extends EmbeddedConsole {

    private static final String CHANNEL = "orders@" + Tables.MARKUP;

    private static Reply follow(Client client, Reply page, String text) {
        return client.get(
                page.html().expectFirst("main a:contains(" + text + ")").absUrl("href"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"019aa000-0000-7000-8000-000000000001", Tables.MARKUP})
    void theOriginalsIdLeadsToTheParkedCopy(String original) {
        TABLES.park(CHANNEL, original);

        Reply page = VIEWER.get("event?" + new Parameters(Map.of("id", original)).query());

        assertThat(page.text())
                .contains(Tables.MARKUP + " quarantined", "Channel orders")
                .contains("ID " + original, "Stored copy " + Tables.POISON);
        assertThat(VIEWER.get("event?id=" + UUID.randomUUID()).status()).isEqualTo(404);
    }

    @Test
    void aLocalEventShowsItsParkedCopies() {
        TABLES.park(CHANNEL, Tables.PUBLISHED.toString());
        TABLES.sql("UPDATE outbox_published SET channel = 'orders'");

        Reply original = VIEWER.get("event?id=" + Tables.PUBLISHED);

        assertThat(original.html().select(".undelivered h2").text()).startsWith(Tables.MARKUP + " quarantined");
        assertThat(original.text()).contains("ID " + Tables.PUBLISHED, "Stored copy " + Tables.POISON);
    }

    @Test
    void theConsumersPageShowsSlowCallsAndLeadsToParkedEvents() {
        TABLES.park(CHANNEL, "1");
        Reply page = OPERATOR.get("consumers");
        assertThat(page.text()).contains("Mailer.send " + Tables.MARKUP + " 75 s");
        assertThat(page.html().select("x-text")).isEmpty();

        Reply events = follow(OPERATOR, page, "1 quarantined");
        Reply event = OPERATOR.get(events.html().expectFirst("tbody a").absUrl("href"));
        assertThat(OPERATOR.submit(follow(OPERATOR, event, "Skip"), REASON).text())
                .contains("was skipped");
        assertThat(TABLES.sql("SELECT channel FROM outbox_event")).containsExactly(CHANNEL);
    }

    @Test
    void theFailuresOfAMessageDrivenBeanLeadToItsDeadLetters() {
        assertThat(VIEWER.get("consumers").html().select(".notice").text())
                .contains("only the inbox", "dead-letter queue")
                .doesNotContain("quarantined");
    }

    @Test
    void theDeliveriesHaveHeadingsInPlainWordsThatThePageExplains() {
        var deliveries = VIEWER.get("consumers").html().expectFirst("[aria-label=Deliveries]");

        assertThat(deliveries.text()).doesNotContainIgnoringCase("inversion").doesNotContain("unordered");
        assertThat(deliveries.select("th").eachText())
                .containsAll(deliveries.select("dt").eachText())
                .contains("Out of order", "Duplicates ignored");
        assertThat(deliveries.select("dt").eachText()).contains("Out of order", "Duplicates ignored");
    }

    @Test
    void theOverviewShowsStalledConsumersAlthoughTheTablesAreInOrder() {
        TABLES.postpone("running", "running");
        letTheNodePublish();
        assertThat(VIEWER.get("").text()).contains(" ok ").doesNotContain("stalled");

        stall(
                new StalledConsumer(
                        "orders", "It fails.", Optional.of(Tables.MARKUP), Optional.of(Duration.ofMinutes(3))),
                new StalledConsumer(Tables.MARKUP, "The login has failed.", Optional.empty(), Optional.empty()));

        Reply page = VIEWER.get("");
        assertThat(page.text())
                .contains("orders are stalled on this node, for 3 min so far, at the event " + Tables.MARKUP
                        + ". It fails.")
                .contains(Tables.MARKUP + " are stalled on this node. The login has failed.")
                .doesNotContain("No event is late", " ok ");
        assertThat(page.html().select("x-text")).isEmpty();
    }

    /** Only the first of these events is in this database. The last one's ID is also an aggregate's. */
    @ParameterizedTest
    @ValueSource(
            strings = {"00000000-0000-0001-0000-000000000001", "019aa000-0000-7000-8000-000000000001", Tables.MARKUP})
    void theOverviewLeadsToTheEventAtWhichAConsumerIsStalled(String id) {
        TABLES.sql("DELETE FROM outbox_inbox");
        String reason = "An event has failed 7 times (TaxException in the consumer '" + Tables.MARKUP + "').";
        stall(new StalledConsumer("payments", reason, Optional.of(id), Optional.of(Duration.ofMinutes(3))));

        Reply page = VIEWER.get(
                VIEWER.get("").html().expectFirst("#notices a:has(code)").absUrl("href"));

        assertThat(page.text())
                .contains("payments are stalled at this event on this node, for 3 min so far. " + reason)
                .doesNotContain("no record of a consumer", "Nothing has the ID");
        assertThat(page.html().select("x-text")).isEmpty();
    }

    @Test
    void aStallIsShownOnlyWithItsEventAndWhileItLasts() {
        TABLES.sql("DELETE FROM outbox_inbox");
        String event = "event?id=" + Tables.PUBLISHED;
        assertThat(VIEWER.get(event).text()).contains("no record of a consumer");

        stall(new StalledConsumer("payments", "It fails.", Optional.of(Tables.PUBLISHED.toString()), Optional.empty()));
        Reply page = VIEWER.get(event);
        assertThat(page.text()).contains("It fails.").doesNotContain("no record of a consumer");
        assertThat(VIEWER.get(page.html()
                                .expectFirst("main a[href*=/aggregate/]")
                                .absUrl("href"))
                        .text())
                .containsOnlyOnce("It fails.");
        assertThat(VIEWER.get("event?id=" + Tables.POISON).text()).doesNotContain("It fails.");

        stall();
        assertThat(VIEWER.get(event).text()).contains("no record of a consumer").doesNotContain("It fails.");
    }

    @Test
    void aRecordWithoutAContentTypeIsEditedAsTextAndHeadersEndUpAsShown() {
        TABLES.park(CHANNEL, "1");
        TABLES.sql("UPDATE outbox_quarantine SET content_type = 'application/octet-stream'");
        Reply editor = OPERATOR.submit(OPERATOR.get("repair?id=" + Tables.POISON), REASON);
        assertThat(editor.html().select("[name=payload]").val()).isEqualTo(Tables.PAYLOAD);

        OPERATOR.submit(OPERATOR.submit(editor, Map.of("payload", "{}", "metadata", "{\"ce.id\":\"2\"}")), Map.of());

        assertThat(TABLES.poison().payload()).contains("{}".getBytes(UTF_8));
        assertThat(TABLES.poison().headers()).contains("{\"ce.id\":\"2\"}");
    }

    @Test
    void theEditorFoldsTheMetadataAwayAndReportsOnlyWhatChanged() {
        TABLES.park(CHANNEL, "1");
        Reply editor = OPERATOR.submit(OPERATOR.get("repair?id=" + Tables.POISON), REASON);
        assertThat(editor.html().select("[name=headers]").val()).isEqualTo("{}");
        assertThat(editor.html().select("details:not([open]) [name=metadata]").val())
                .contains("ce.id");
        assertThat(OPERATOR.submit(editor, Map.of()).text()).contains("The content is the same");

        Reply diff = OPERATOR.submit(editor, Map.of("headers", "{\"region\":\"eu\"}"));

        assertThat(diff.html().select("h3 + pre").text()).contains("region").doesNotContain("ce.");
        assertThat(OPERATOR.submit(diff, Map.of()).text()).contains("was repaired: headers [region].");
        assertThat(TABLES.poison().headers().orElseThrow()).contains("region", "ce.id", "ce.type");
    }

    @Test
    void aScriptsHeadersReplaceTheMetadataToo() {
        TABLES.park(CHANNEL, "1");

        OPERATOR.api("repair", Map.of("id", Tables.POISON.toString(), "reason", "r", "headers", "{\"ce.id\":\"2\"}"));

        assertThat(TABLES.poison().headers()).contains("{\"ce.id\":\"2\"}");
    }

    @Test
    void aScriptsHeadersWithoutMetadataLeaveTheEventDeliverable() {
        TABLES.park(CHANNEL, "1");

        OPERATOR.api(
                "repair", Map.of("id", Tables.POISON.toString(), "reason", "r", "headers", Map.of("region", "eu")));

        assertThat(TABLES.poison().headers().orElseThrow()).contains("region", "ce.id", "ce.type");
    }

    @Test
    void aWaitAtAConsumersRequestIsExplained() {
        TABLES.postpone("retry", "retry-after");

        assertThat(VIEWER.get("").text()).contains("consumer's request");
        assertThat(VIEWER.get("event?id=" + Tables.POISON).text())
                .contains("waiting: retry-after", "has asked to be called again later");
    }

    @ParameterizedTest
    @CsvSource({
        "running, running, 'Events are in slow calls, or next for one'",
        "retry, unknown-type, knows the type of 1 event"
    })
    void aWaitWithoutAFailureDoesNotReadAsOne(String reason, String kind, String overview) {
        TABLES.postpone(reason, kind);

        assertThat(VIEWER.get("").text()).contains(overview);
        assertThat(VIEWER.get("events?state=waiting").text())
                .contains("waiting: " + kind)
                .containsOnlyOnce(kind);
        assertThat(VIEWER.get(url(Query.TIMELINE)).html().select("pre")).isEmpty();
        Reply page = OPERATOR.get("event?id=" + Tables.POISON);
        assertThat(page.text())
                .contains("waiting: " + kind, "Some progress.", "has not failed", "Repair")
                .doesNotContain("Error kind", "Attempts");

        OPERATOR.submit(follow(OPERATOR, page, "Discard"), REASON);
        assertThat(TABLES.sql("SELECT id FROM outbox_event")).containsExactly(Tables.SUCCESSOR.toString());
    }
}
