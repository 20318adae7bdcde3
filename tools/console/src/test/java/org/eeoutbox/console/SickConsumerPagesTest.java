package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.eeoutbox.internal.relay.RelayStatus.Channel;
import org.eeoutbox.internal.relay.RelayStatus.Sample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the pages say while a consumer hangs, is down or is paused. */
@Tag("smoke")
class SickConsumerPagesTest extends EmbeddedConsole {

    @Test
    void onlyAChannelWithABrokerSuggestsCheckingIt() {
        assertThat(VIEWER.get("").text()).contains("Check the broker");

        relay(Map.of(Tables.MARKUP, new Channel(Optional.of("unavailable"), List.of(), /* local= */ true)));

        assertThat(VIEWER.get("").text()).contains("on this node: unavailable.").doesNotContain("the broker");
    }

    @Test
    void theOverviewNamesTheSlowCall() {
        assertThat(VIEWER.get("").html().select("#notices").text())
                .contains(Tables.MARKUP + " on " + Tables.MARKUP + " is slow on this node")
                .contains("Mailer.send has been running for 75 s");
    }

    @Test
    void anEventThatKeepsFailingHasABannerEvenDuringABacklog() {
        TABLES.postpone("retry", "ConnectException");
        TABLES.sql("UPDATE outbox_waiting SET attempts = 4 WHERE reason = 'retry'");
        assertThat(VIEWER.get("").text()).doesNotContain("keeps failing");

        TABLES.sql("UPDATE outbox_waiting SET attempts = 5 WHERE reason = 'retry'");
        TABLES.addPending();
        TABLES.sql("UPDATE outbox_event SET occurred_at = DATEADD(HOUR, -1, NOW())");

        Client.Reply page = OPERATOR.get("");
        assertThat(page.html().select("#notices").text())
                .contains("1 event keeps failing on " + Tables.MARKUP + ", 5 times");
        assertThat(page.html().select("x-text")).isEmpty();
        assertThat(OPERATOR.get(page.html()
                                .expectFirst("a:contains(Review event)")
                                .attr("href"))
                        .text())
                .contains(Tables.POISON.toString(), "Repair", "Skip");
        assertThat(VIEWER.get("api/overview").body()).contains("\"cause\":\"backlog\"");
    }

    @Test
    void theLagLineHasAGapWhileNothingIsAcked() {
        List<Sample> samples = List.of(
                new Sample(Instant.EPOCH, 0.2, Duration.ofSeconds(7)),
                new Sample(Instant.EPOCH.plusSeconds(5), 0, Duration.ZERO));
        relay(Map.of(Tables.MARKUP, new Channel(Optional.empty(), samples, /* local= */ true)));

        String points = VIEWER.get("").html().expectFirst("#live").attr("data-lags");

        assertThat(Client.parse(points).getJsonArray(Tables.MARKUP).getValuesAs(JsonObject.class))
                .map(point -> point.containsKey("lag") ? point.getInt("lag") + " s" : "gap")
                .containsExactly("7 s", "gap");
    }

    @Test
    void theLagChartHasNoValueForReplaysAndUnorderedEventsWhoseLagIsNotMeasured() {
        List<Sample> samples = List.of(new Sample(Instant.EPOCH, 0.2, Duration.ZERO));
        relay(Map.of(Tables.MARKUP, new Channel(Optional.empty(), samples, /* local= */ true)));

        String points = VIEWER.get("").html().expectFirst("#live").attr("data-lags");

        assertThat(Client.parse(points).getJsonArray(Tables.MARKUP).getJsonObject(0))
                .isEmpty();
    }

    @Test
    void anOpenCircuitBreakerDoesNotReadAsARequest() {
        TABLES.postpone("retry", "circuit-open");
        TABLES.park("orders@billing", "1");

        for (String page : List.of("", "event?id=" + Tables.POISON)) {
            assertThat(VIEWER.get(page).text())
                    .contains("circuit breaker is open", "without using attempts")
                    .doesNotContain("request", "has asked", "by themselves");
        }
    }

    @Test
    void aFirstFailureThatUsedNoAttemptIsExplained() {
        TABLES.postpone("retry", "first-call-failed");
        TABLES.park("orders@billing", "1");

        assertThat(VIEWER.get("event?id=" + Tables.POISON).text())
                .contains("its first failure has used no attempt")
                .doesNotContain("has asked", "circuit breaker");
    }

    @Test
    void eventsThatArePendingBehindABlockAreCounted() {
        TABLES.addPendingSuccessors(3);
        TABLES.addPending();

        assertThat(OPERATOR.get("event?id=" + Tables.POISON).text()).contains("Events waiting behind it: 4.");
        assertThat(OPERATOR.get(url(Query.TIMELINE)).text()).contains("Events waiting behind it: 4.");
        for (OperatorAction action : List.of(OperatorAction.DISCARD, OperatorAction.SKIP)) {
            assertThat(OPERATOR.api(
                                    action.path(),
                                    valid(action).with("dryRun", "true").values())
                            .body())
                    .contains("events unblocked: 4.");
        }
    }

    @Test
    void aConsumerWithoutParkingIsShownToWaitForAPausedOne() {
        TABLES.subscribe("refunds", "mail", false);
        TABLES.subscribe("refunds", "audit", false);
        TABLES.sql("UPDATE outbox_subscription SET is_local = FALSE");
        Supplier<String> audit = () -> VIEWER.get("")
                .html()
                .select(".consumer:has(th:contains(audit)) + .diagnosis")
                .text();
        String waiting = "waits while another consumer of its application is paused";
        assertThat(audit.get()).doesNotContain(waiting);

        TABLES.sql("UPDATE outbox_subscription SET paused_since = NOW() WHERE consumer = 'mail'");

        assertThat(audit.get()).contains(waiting);
    }
}
